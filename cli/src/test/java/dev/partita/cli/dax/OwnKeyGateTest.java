package dev.partita.cli.dax;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.Clock;
import dev.partita.client.Credentials;
import dev.partita.client.SignatureV4;
import dev.partita.dax.port.Caller;
import dev.partita.dax.port.Handshake;
import dev.partita.dax.port.NotAdmittedException;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OwnKeyGateTest {
  private static final Credentials OWN = new Credentials("own", "secret", Optional.empty());
  private static final String INVALID = "InvalidSignatureException";

  private final OwnKeyGate gate = new OwnKeyGate(OWN, Clock.SYSTEM);

  private static Handshake.Signature sign(String id, String secret, String service, int minutes) {
    long millis = Clock.SYSTEM.wallMillis() + minutes * 60_000L;
    String time = SignatureV4.TIME.format(Instant.ofEpochMilli(millis));
    SignatureV4 signer =
        new SignatureV4(new Credentials(id, secret, Optional.empty()), time, "eu-west-1", service);
    String text = signer.stringToSign(time, "", new byte[0]);
    return new Handshake.Signature(id, signer.sign(text), text, null, null);
  }

  private String outcome(Handshake.@Nullable Signature signature) {
    try {
      gate.admit(new Handshake(Caller.ANONYMOUS, signature, "127.0.0.1", false), null);
      return "admitted";
    } catch (NotAdmittedException refused) {
      return refused.type();
    }
  }

  @Test
  void onlyARecentSignatureOfItsOwnKeyForDaxPasses() {
    assertEquals("admitted", outcome(sign("own", "secret", "dax", -5)));
    assertEquals(NotAdmittedException.MISSING, outcome(null));
    assertEquals("UnrecognizedClientException", outcome(sign("other", "secret", "dax", 0)));
    assertEquals(INVALID, outcome(sign("own", "wrong", "dax", 0)));
    assertEquals(INVALID, outcome(sign("own", "secret", "dynamodb", 0)));
    assertEquals(INVALID, outcome(sign("own", "secret", "dax", -16)));
    assertEquals(INVALID, outcome(sign("own", "secret", "dax", 600)));
    assertEquals(INVALID, outcome(new Handshake.Signature("own", "", "", null, null)));
  }
}
