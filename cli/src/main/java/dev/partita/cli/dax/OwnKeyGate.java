package dev.partita.cli.dax;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.base.Clock;
import dev.partita.client.Credentials;
import dev.partita.client.SignatureV4;
import dev.partita.dax.port.Caller;
import dev.partita.dax.port.Gate;
import dev.partita.dax.port.Handshake;
import dev.partita.dax.port.NotAdmittedException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Admits only clients that sign with the key that this server uses for its backend. Such a client
 * could send the same requests itself, so the cache gives it no right that it does not have, and
 * the backend need not help with the verification.
 */
final class OwnKeyGate implements Gate {
  private static final Duration SKEW_MAX = Duration.ofMinutes(15);
  private static final Pattern STRING_TO_SIGN =
      Pattern.compile(
          SignatureV4.ALGORITHM
              + "\n(?<time>(?<day>\\d{8})T\\d{6}Z)\n\\k<day>/(?<region>[A-Za-z0-9-]{1,64})"
              + "/dax/aws4_request\n[0-9a-f]{64}");

  private final Credentials credentials;
  private final Clock clock;

  OwnKeyGate(Credentials credentials, Clock clock) {
    this.credentials = credentials;
    this.clock = clock;
  }

  @Override
  public boolean isActive() {
    return true;
  }

  @Override
  public Caller admit(Handshake handshake, @Nullable Caller previous) throws NotAdmittedException {
    try {
      verify(handshake.signature(), credentials.current());
      return handshake.claimed();
    } catch (UncheckedIOException failed) {
      throw new NotAdmittedException(
          NotAdmittedException.UNAVAILABLE, "Failed to reach DynamoDB: " + failed.getMessage());
    }
  }

  private void verify(Handshake.@Nullable Signature signature, Credentials keys)
      throws NotAdmittedException {
    if (signature == null) {
      throw NotAdmittedException.missing();
    }
    Matcher parts = STRING_TO_SIGN.matcher(signature.stringToSign());
    if (!parts.matches()) {
      throw invalid("The string to sign must be that of Signature Version 4 for service 'dax'.");
    }
    checkTime(parts.group("time"));
    String expected =
        new SignatureV4(keys, parts.group("time"), parts.group("region"), "dax")
            .sign(signature.stringToSign());
    boolean matches =
        MessageDigest.isEqual(expected.getBytes(UTF_8), signature.digits().getBytes(UTF_8));
    if (!signature.accessKeyId().equals(keys.accessKeyId())) {
      throw new NotAdmittedException(
          "UnrecognizedClientException",
          "This DAX server accepts only the access key with which it calls DynamoDB.");
    }
    if (!matches) {
      throw invalid(
          "The request signature we calculated does not match the signature you provided. Check"
              + " your AWS Secret Access Key and signing method.");
    }
  }

  private void checkTime(String text) throws NotAdmittedException {
    Instant signed;
    try {
      signed = SignatureV4.TIME.parse(text, Instant::from);
    } catch (DateTimeParseException _) {
      throw invalid("Date must be in ISO-8601 'basic format'. Got '" + text + "'.");
    }
    Duration age = Duration.between(signed, Instant.ofEpochMilli(clock.wallMillis()));
    if (age.abs().compareTo(SKEW_MAX) > 0) {
      throw invalid(
          (age.isNegative() ? "Signature not yet current: " : "Signature expired: ") + text);
    }
  }

  private static NotAdmittedException invalid(String message) {
    return new NotAdmittedException("InvalidSignatureException", message);
  }
}
