package dev.partita.server.admin.response;

import dev.partita.json.JsonRecord;

/** {@code POST /_partita/cluster/copy-rate}: how fast a node fetches each snapshot at most. */
public record CopyLimit(long bytesPerSecond) implements JsonRecord {}
