package dev.partita.migrate.state;

import dev.partita.json.JsonRecord;

/**
 * How to reach one endpoint. It holds no secrets. Each text but the URL is empty for its default.
 *
 * @param streamsUrl of the Streams API
 * @param credentials the path of a credentials file
 * @param caCertificate the path of a PEM file
 */
public record Side(
    String url,
    String streamsUrl,
    String region,
    String profile,
    String credentials,
    String caCertificate)
    implements JsonRecord {

  /** These settings, and the stored ones where none is given. The keys are replaced as a whole. */
  public Side orElse(Side stored) {
    Side keys = profile.isEmpty() && credentials.isEmpty() ? stored : this;
    return new Side(
        url.isEmpty() ? stored.url : url,
        streamsUrl.isEmpty() ? stored.streamsUrl : streamsUrl,
        region.isEmpty() ? stored.region : region,
        keys.profile,
        keys.credentials,
        caCertificate.isEmpty() ? stored.caCertificate : caCertificate);
  }
}
