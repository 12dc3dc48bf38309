package dev.partita.access.gate;

import dev.partita.http.HttpRequest;
import dev.partita.http.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Refuses requests that are signed for a region that a server with a list of regions lacks. */
public final class UnlistedRegions {
  /** Partita's admin commands and its console sign for this region unless they are given one. */
  private static final String DEFAULT_REGION = "us-east-1";

  private UnlistedRegions() {}

  /**
   * The refusal in the request's protocol, with the error that {@code auth: required} gives. Null
   * if the request names no region's data by its signature, so that the home region may serve it.
   */
  public static @Nullable HttpResponse refusal(HttpRequest request, String region, String reason) {
    Entrance entrance = Entrance.of(request);
    boolean isForHome =
        switch (entrance) {
          case HEALTH, STATIC_FILE, STS -> true;
          case ADMIN, START_PAGE -> region.equals(DEFAULT_REGION);
          case DYNAMODB,
              CLOUDWATCH_JSON,
              CLOUDWATCH_CBOR,
              CLOUDWATCH_FORM,
              AUTO_SCALING,
              DAX,
              UNKNOWN ->
              false;
        };
    return isForHome
        ? null
        : Refusals.wrongRegion(
            entrance, request, "Credential should be scoped to a valid region: " + reason);
  }
}
