package dev.partita.server.admin.response;

import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Name;
import java.util.List;

/**
 * The changes that have not reached one kind of destination yet.
 *
 * @param kind {@code archive}, {@code kinesis} or {@code replication}
 * @param ageMillis of the oldest such change; or of the latest restorable time, if that is older
 * @param tableName the table of that change
 * @param stalledTables how many tables have passed the threshold of the kind's alert. Of a cluster
 *     it is a lower bound if a node has more than it names
 * @param stalledTableNames the first of them
 */
public record Backlog(
    String kind,
    @Name("AgeMilliseconds") long ageMillis,
    String tableName,
    long stalledTables,
    List<String> stalledTableNames)
    implements JsonRecord {}
