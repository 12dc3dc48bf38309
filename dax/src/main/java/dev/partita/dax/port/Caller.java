package dev.partita.dax.port;

/** Who sent a request, according to the client. Signatures are not verified. */
public record Caller(String accessKeyId, String region) {
  /** The caller on a connection that has not sent credentials. */
  public static final Caller ANONYMOUS = new Caller("anonymous", "us-east-1");
}
