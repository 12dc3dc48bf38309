package dev.partita.server.region;

import dev.partita.access.gate.RegionParameter;
import dev.partita.http.HttpRequest;
import dev.partita.http.HttpResponse;
import dev.partita.http.RequestHandler;
import dev.partita.http.Responder;
import dev.partita.model.api.RequestContext;
import dev.partita.protocol.Credentials;
import dev.partita.server.admin.AdminJson;
import io.netty.util.AsciiString;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Passes each request to a region. The region of the signature selects it, and the home region gets
 * all others. A request that is not for an AWS API may name a served region in the query parameter
 * {@code region} instead.
 */
public final class RegionSelector implements RequestHandler {
  private static final AsciiString AUTHORIZATION = AsciiString.cached("authorization");

  private final SequencedMap<String, RequestHandler> regions;
  private final RequestHandler home;

  /** Selects among {@code regions}, of which the first is the home region. */
  public RegionSelector(SequencedMap<String, RequestHandler> regions) {
    this.regions = new LinkedHashMap<>(regions);
    this.home = regions.firstEntry().getValue();
  }

  @Override
  public void handle(HttpRequest request, Responder responder) {
    String named = RegionParameter.of(request);
    RequestHandler region = named == null ? signedFor(request) : regions.get(named);
    if (region != null) {
      region.handle(request, responder);
      return;
    }
    String error =
        "unknown region %s; this server has %s (see --regions)"
            .formatted(named, String.join(", ", regions.keySet()));
    responder.respond(
        () -> new HttpResponse(404, "application/json", AdminJson.write(Map.of("Error", error))));
  }

  private RequestHandler signedFor(HttpRequest request) {
    if (regions.size() == 1) {
      return home;
    }
    // The region that was authorized must be the one that serves, however the header is written.
    if (request.verification() instanceof RequestContext verified) {
      return regions.getOrDefault(verified.region(), home);
    }
    Credentials credentials = Credentials.parse(request.header(AUTHORIZATION));
    return credentials == null ? home : regions.getOrDefault(credentials.region(), home);
  }
}
