package dev.partita.access.identity;

import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An access key id with its secret. */
public record KeyPair(String id, String secret) {
  private static final Pattern FILE =
      Pattern.compile(
          "\\[default]\\naws_access_key_id = (AKIA[A-Z2-7]{16})\\n"
              + "aws_secret_access_key = ([A-Za-z0-9+/]{40})\\n");

  /** A new lasting key. */
  public static KeyPair random() {
    return new KeyPair(
        RandomText.id("AKIA"), Base64.getEncoder().encodeToString(RandomText.bytes(30)));
  }

  /** Parses {@link #asCredentialsFile}; null if {@code text} is anything else. */
  public static @Nullable KeyPair ofCredentialsFile(String text) {
    Matcher file = FILE.matcher(text);
    return file.matches() ? new KeyPair(file.group(1), file.group(2)) : null;
  }

  /** The text of an AWS credentials file with this key as its default profile. */
  public String asCredentialsFile() {
    return "[default]\naws_access_key_id = " + id + "\naws_secret_access_key = " + secret + "\n";
  }

  @Override
  public String toString() {
    return id;
  }
}
