package dev.partita.testing.comparison;

import dev.partita.testing.generator.GeneratedOperation;
import dev.partita.testing.generator.OperationGenerator;
import dev.partita.testing.generator.Universe;
import dev.partita.testing.reference.Bill;
import dev.partita.testing.reference.Json;
import dev.partita.testing.reference.Mutation;
import dev.partita.testing.reference.Operation;
import dev.partita.testing.reference.Operation.Capacity;
import dev.partita.testing.reference.Operation.CreateTable;
import dev.partita.testing.reference.Operation.DeleteTable;
import dev.partita.testing.reference.Operation.Query;
import dev.partita.testing.reference.Operation.ReadOptions;
import dev.partita.testing.reference.Operation.Scan;
import dev.partita.testing.reference.Operation.TransactWriteItems;
import dev.partita.testing.reference.ReferenceModel;
import dev.partita.testing.reference.Reply;
import dev.partita.testing.reference.UndecidedException;
import java.util.Optional;
import java.util.UUID;

/**
 * Sends random operations to a server, each once, and computes with the reference model what they
 * cost. {@link RandomisedComparison} compares the responses; this is for the server's meters.
 */
public final class MeteredRun {

  private final Endpoint server;
  private final Universe universe;
  private final String tokenPrefix = UUID.randomUUID().toString().substring(0, 18);

  /**
   * @param server the server under test; no other client may use the tables
   * @param tablePrefix as for {@link RandomisedComparison}; nothing else may ever have been counted
   *     for tables with these names
   */
  public MeteredRun(Endpoint server, String tablePrefix) {
    this.server = server;
    this.universe = new Universe(tablePrefix);
  }

  /**
   * Runs this many operations, without those whose cost is unknown, and leaves the tables.
   *
   * @return what they cost
   * @throws EndpointUnavailableException if the server does not respond correctly
   */
  public Bill run(long seed, int operations) {
    TableLifecycle lifecycle = new TableLifecycle(server);
    lifecycle.reset(universe);
    ReferenceModel model = new ReferenceModel(Mutation.NONE);
    universe.tables().forEach(table -> model.execute(new CreateTable(table)));
    OperationGenerator generator = new OperationGenerator(universe, seed);
    int done = 0;
    while (done < operations) {
      done += run(generator.next(), model) ? 1 : 0;
    }
    return model.bill();
  }

  /** Returns false if the operation was left out because its cost is unknown. */
  private boolean run(GeneratedOperation generated, ReferenceModel model) {
    try {
      switch (generated.operation()) {
        case DeleteTable _, CreateTable _ -> {
          return false;
        }
        case Scan scan -> {
          Reply reply = server.send(new GeneratedOperation(metered(scan), generated.style()));
          reply
              .body()
              .member("ConsumedCapacity")
              .ifPresent(consumed -> model.bill().readAsReported((Json.ObjectOf) consumed));
        }
        case Query query -> {
          // Where a page ends can depend on an order that is unknown.
          Operation whole = query.with(whole(query.options(), query.options().capacity()));
          model.execute(whole);
          server.send(new GeneratedOperation(whole, generated.style()));
        }
        case Operation other -> {
          // The server remembers the tokens of earlier runs.
          Operation own =
              other instanceof TransactWriteItems request
                  ? request.withTokenPrefix(tokenPrefix)
                  : other;
          model.execute(own);
          server.send(new GeneratedOperation(own, generated.style()));
        }
      }
      return true;
    } catch (UndecidedException undecided) {
      return false;
    }
  }

  private static Scan metered(Scan scan) {
    return new Scan(
        scan.table(), scan.index(), scan.segment(), whole(scan.options(), Capacity.INDEXES));
  }

  private static ReadOptions whole(ReadOptions options, Capacity capacity) {
    return new ReadOptions(
        options.filter(),
        options.projection(),
        options.select(),
        Optional.empty(),
        Optional.empty(),
        options.consistent(),
        capacity);
  }
}
