package dev.partita.server.admin;

import dev.partita.engine.group.Groups;
import dev.partita.engine.group.ReplicationGroup;
import java.util.function.LongSupplier;

/** What the writers' queues and the read pool have refused. */
final class OverloadMetrics {
  private OverloadMetrics() {}

  static void write(MetricsText text, Groups groups, LongSupplier refusedReads) {
    String writes = "partita_group_refused_commands_total";
    text.counter(writes, "Commands refused because the writer's queue was too long.");
    for (ReplicationGroup group : groups.all()) {
      text.sample(writes, group.counts().refusals(), "group", Integer.toString(group.id().value()));
    }
    String reads = "partita_refused_reads_total";
    text.counter(reads, "Reads refused because the read pool's queue was too long.")
        .sample(reads, refusedReads.getAsLong());
  }

  static void writeRequests(MetricsText text, LongSupplier refusedRequests) {
    String requests = "partita_refused_requests_total";
    text.counter(requests, "Requests refused before parsing because too many were waiting.")
        .sample(requests, refusedRequests.getAsLong());
  }
}
