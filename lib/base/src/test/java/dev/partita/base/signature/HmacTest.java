package dev.partita.base.signature;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.SplittableRandom;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

/** The HMAC must agree with the JDK's. */
class HmacTest {
  @Test
  void keysAndMessagesOfAnyLengthGiveTheResultOfTheJdk() throws GeneralSecurityException {
    SplittableRandom random = new SplittableRandom(Long.getLong("partita.seed", 1));
    Mac expected = Mac.getInstance("HmacSHA256");
    for (int keyLength = 1; keyLength <= 130; keyLength++) {
      byte[] key = new byte[keyLength];
      random.nextBytes(key);
      expected.init(new SecretKeySpec(key, "HmacSHA256"));
      Hmac hmac = new Hmac(key);
      for (int length : new int[] {0, 55, 56, 64, random.nextInt(300)}) {
        byte[] message = new byte[length];
        random.nextBytes(message);
        byte[] result = hmac.of(message);
        assertArrayEquals(expected.doFinal(message), result);
        assertEquals(HexFormat.of().formatHex(result), new String(Sha256.hex(result), US_ASCII));
      }
    }
  }
}
