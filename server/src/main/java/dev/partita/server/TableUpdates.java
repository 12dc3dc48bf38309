package dev.partita.server;

import dev.partita.model.api.RequestContext;
import dev.partita.monitoring.scaling.ProvisionedUnits;
import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.TreeCodec;
import dev.partita.protocol.WireHandler;
import dev.partita.protocol.WireRequest;
import dev.partita.protocol.WireResponse;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Sends UpdateTable to the node that changes tables, as the service principal. */
record TableUpdates(WireHandler protocol) implements ProvisionedUnits.TableUpdater {
  private static final int OK = 200;

  @Override
  public @Nullable String update(byte[] body) {
    CompletableFuture<WireResponse> response = new CompletableFuture<>();
    protocol.handle(
        RequestContext.SERVICE,
        new WireRequest("DynamoDB_20120810.UpdateTable", "application/x-amz-json-1.0", null, body),
        source -> response.complete(source.encode()));
    WireResponse answer = response.join();
    if (answer.status() == OK) {
      return null;
    }
    try {
      Parameters error = new Parameters(TreeCodec.JSON.read(answer.body()));
      return error.has("message") ? error.text("message") : error.text("Message");
    } catch (IOException malformed) {
      return "status " + answer.status();
    }
  }
}
