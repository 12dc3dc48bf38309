package dev.partita.access.gate;

import dev.partita.access.identity.KeyPair;
import dev.partita.base.signature.Sha256;
import dev.partita.base.signature.SigningKey;
import dev.partita.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/** A request whose parts can be changed before and after it is signed. */
final class Draft {
  static final String TIME = "20260301T235500Z";

  final Map<String, String> headers = new HashMap<>();
  String target = "/";
  String body = "{}";

  Draft() {
    headers.put("host", "db.example");
    headers.put("x-amz-date", TIME);
    headers.put("x-amz-target", "DynamoDB_20120810.ListTables");
  }

  Draft with(String name, String value) {
    headers.put(name, value);
    return this;
  }

  Draft signed(KeyPair key, String scope, String names) {
    StringBuilder canonical = new StringBuilder("POST\n/\n\n");
    for (String name : names.split(";", -1)) {
      canonical.append(name + ":" + headers.getOrDefault(name, "") + "\n");
    }
    canonical.append("\n" + names + "\n" + hash(body));
    String text =
        String.join(
            "\n", "AWS4-HMAC-SHA256", headers.get("x-amz-date"), scope, hash(canonical.toString()));
    return with(
        "authorization",
        "AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s"
            .formatted(key.id(), scope, names, signature(key, scope, text)));
  }

  Draft replacing(String part, String by) {
    return with("authorization", headers.get("authorization").replace(part, by));
  }

  HttpRequest request() {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    return HttpRequest.of("POST", target, headers, bytes, "127.0.0.1", "ID");
  }

  static String signature(KeyPair key, String scope, String text) {
    byte[] digits = new SigningKey(key.secret(), scope).sign(text.getBytes(StandardCharsets.UTF_8));
    return new String(digits, StandardCharsets.UTF_8);
  }

  static String hash(String text) {
    return HexFormat.of().formatHex(Sha256.of(text.getBytes(StandardCharsets.UTF_8)));
  }
}
