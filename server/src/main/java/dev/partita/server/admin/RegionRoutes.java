package dev.partita.server.admin;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells clients which regions a port serves.
 *
 * @param region the region that answers
 * @param served the regions of this process, the home region first
 * @param linked the regions of other processes
 * @param certificateDaysLeft of the links; empty if they use no certificate
 */
public record RegionRoutes(
    String region,
    List<String> served,
    List<String> linked,
    Supplier<OptionalLong> certificateDaysLeft) {

  /** {@code account} is null unless the server has several. */
  void addTo(Map<String, AdminCommand> byName, @Nullable String account) {
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("Region", region);
    answer.put("Regions", served);
    answer.put("LinkedRegions", linked);
    if (account != null) {
      answer.put("Account", account);
    }
    byName.put("served-regions", AdminCommand.get((_, reply) -> reply.done(answer)));
  }

  void writeMetrics(MetricsText text) {
    String name = "partita_link_certificate_days_left";
    text.gauge(name, "Days until the certificate of the links to other regions expires.");
    certificateDaysLeft.get().ifPresent(days -> text.sample(name, days));
  }
}
