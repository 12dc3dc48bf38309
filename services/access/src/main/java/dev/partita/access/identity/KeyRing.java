package dev.partita.access.identity;

import dev.partita.base.secret.SecretFiles;
import dev.partita.base.signature.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys that encrypt stored secrets, in a file outside the stores and logs: one base64 key of 32
 * bytes on each line. The last one encrypts; keys are never removed. Thread-safe.
 *
 * <p>An encrypted secret is: version (1), the first 8 bytes of the key's SHA-256, a random nonce
 * (12), and the AES-256-GCM ciphertext with its tag. Its purpose is the associated data, so it
 * cannot be moved to another record.
 */
public final class KeyRing {
  private static final Logger LOGGER = LoggerFactory.getLogger(KeyRing.class);
  private static final byte VERSION = 1;
  private static final int KEY_BYTES = 32;
  private static final int ID_BYTES = 8;
  private static final int NONCE_BYTES = 12;
  private static final int HEAD_BYTES = 1 + ID_BYTES + NONCE_BYTES;
  private static final int TAG_BITS = 128;
  private static final int KEYS_MAX = 32;

  /** The most bytes that {@link #export} returns. */
  public static final int TEXT_BYTES_MAX = 4096;

  private final Path file;
  private volatile List<byte[]> keys = List.of();

  /** Reads {@code file}. If it does not exist, it is created with the first secret. */
  public KeyRing(Path file) throws IOException {
    this.file = file;
    if (Files.exists(file)) {
      try (InputStream in = Files.newInputStream(file)) {
        keys = parse(new String(in.readNBytes(TEXT_BYTES_MAX), StandardCharsets.ISO_8859_1));
      }
      if (SecretFiles.isReadableByAll(file)) {
        LOGGER.warn("Every user of this machine can read the key file {}; chmod 600 it", file);
      }
    }
  }

  private List<byte[]> parse(String text) throws IOException {
    List<String> lines = text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    if (!lines.stream().allMatch(line -> line.matches("[A-Za-z0-9+/]{43}="))) {
      throw new IOException(
          "each line of the key file " + file + " must be " + KEY_BYTES + " bytes in base64");
    }
    return lines.stream().map(line -> Base64.getDecoder().decode(line)).toList();
  }

  /** The file with the keys. */
  public Path file() {
    return file;
  }

  /** All keys, for another node of the cluster. */
  public String export() {
    return text(keys);
  }

  private static String text(List<byte[]> keys) {
    return keys.stream()
        .map(key -> Base64.getEncoder().encodeToString(key) + "\n")
        .collect(Collectors.joining());
  }

  /** Durably adds the keys that another node {@linkplain #export exported}. */
  public synchronized void merge(String exported) throws IOException {
    List<byte[]> all = new ArrayList<>(keys);
    for (byte[] key : parse(exported)) {
      if (all.size() < KEYS_MAX && all.stream().noneMatch(known -> Arrays.equals(known, key))) {
        all.add(key);
      }
    }
    if (all.size() > keys.size()) {
      store(all);
    }
  }

  private void store(List<byte[]> all) throws IOException {
    PrivateFile.write(file, text(all));
    keys = List.copyOf(all);
  }

  /** Encrypts a secret. The key is on disk before this returns. */
  public synchronized byte[] seal(byte[] secret, String purpose) throws IOException {
    if (keys.isEmpty()) {
      store(List.of(RandomText.bytes(KEY_BYTES)));
    }
    byte[] key = keys.getLast();
    byte[] nonce = RandomText.bytes(NONCE_BYTES);
    try {
      byte[] sealed = cipher(Cipher.ENCRYPT_MODE, key, nonce, purpose).doFinal(secret);
      return ByteBuffer.allocate(HEAD_BYTES + sealed.length)
          .put(VERSION)
          .put(id(key))
          .put(nonce)
          .put(sealed)
          .array();
    } catch (GeneralSecurityException required) {
      throw new IllegalStateException(required);
    }
  }

  /** Whether this ring has the key that encrypted {@code sealed}. */
  public boolean hasKeyOf(byte[] sealed) {
    return keyOf(sealed) != null;
  }

  /** Decrypts a secret; null if its key is missing, or if it is damaged or has another purpose. */
  public byte @Nullable [] open(byte[] sealed, String purpose) {
    byte[] key = keyOf(sealed);
    if (key == null) {
      return null;
    }
    byte[] nonce = Arrays.copyOfRange(sealed, 1 + ID_BYTES, HEAD_BYTES);
    try {
      return cipher(Cipher.DECRYPT_MODE, key, nonce, purpose)
          .doFinal(sealed, HEAD_BYTES, sealed.length - HEAD_BYTES);
    } catch (GeneralSecurityException damaged) {
      return null;
    }
  }

  private byte @Nullable [] keyOf(byte[] sealed) {
    if (sealed.length >= HEAD_BYTES + TAG_BITS / Byte.SIZE && sealed[0] == VERSION) {
      for (byte[] key : keys) {
        if (Arrays.equals(id(key), 0, ID_BYTES, sealed, 1, 1 + ID_BYTES)) {
          return key;
        }
      }
    }
    return null;
  }

  private static byte[] id(byte[] key) {
    return Arrays.copyOf(Sha256.of(key), ID_BYTES);
  }

  private static Cipher cipher(int mode, byte[] key, byte[] nonce, String purpose)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, nonce));
    cipher.updateAAD(purpose.getBytes(StandardCharsets.UTF_8));
    return cipher;
  }
}
