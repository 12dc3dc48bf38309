package dev.partita.server.admin;

import dev.partita.engine.group.Groups;
import dev.partita.engine.group.ReplicationGroup;
import java.util.function.LongSupplier;

/** What the writers' queues, the read pool and the HTTP server have refused. */
final class OverloadMetrics {
  private OverloadMetrics() {}

  static void write(
      MetricsText text, Groups groups, LongSupplier refusedReads, LongSupplier refusedRequests) {
    String writes = "partita_group_refused_commands_total";
    text.counter(writes, "Commands refused because the writer's queue was too long.");
    for (ReplicationGroup group : groups.all()) {
      text.sample(writes, group.counts().refusals(), "group", Integer.toString(group.id().value()));
    }
    String reads = "partita_refused_reads_total";
    text.counter(reads, "Reads refused because the read pool's queue was too long.")
        .sample(reads, refusedReads.getAsLong());
    String requests = "partita_refused_requests_total";
    text.counter(requests, "Requests that the HTTP server refused for overload.")
        .sample(requests, refusedRequests.getAsLong());
  }
}
