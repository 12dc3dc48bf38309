package dev.partita.server.admin.response;

import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Name;

/**
 * The changes that have not reached one kind of destination yet.
 *
 * @param kind {@code archive}, {@code kinesis} or {@code replication}
 * @param ageMillis of the oldest such change; for archives, of the latest restorable time
 * @param tableName the table of that change
 * @param stalledTables how many tables have passed the threshold of the kind's alert
 */
public record Backlog(
    String kind, @Name("AgeMilliseconds") long ageMillis, String tableName, long stalledTables)
    implements JsonRecord {}
