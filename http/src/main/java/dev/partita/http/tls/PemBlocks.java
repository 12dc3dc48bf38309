package dev.partita.http.tls;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Splits a PEM file (RFC 7468). */
final class PemBlocks {
  private PemBlocks() {}

  /**
   * The contents of all blocks with this label.
   *
   * @throws IOException if a block has no end, as in a file that is still being written
   */
  static List<byte[]> read(String label, String text) throws IOException {
    String begin = "-----BEGIN " + label + "-----";
    List<byte[]> blocks = new ArrayList<>();
    int lastBegin = text.lastIndexOf("-----BEGIN");
    if (lastBegin >= 0 && text.indexOf("-----END", lastBegin) < 0) {
      throw new IOException("the file is incomplete");
    }
    int start = text.indexOf(begin);
    while (start >= 0) {
      start += begin.length();
      int end = text.indexOf("-----END " + label + "-----", start);
      if (end < 0) {
        throw new IOException("the file is incomplete");
      }
      try {
        blocks.add(Base64.getMimeDecoder().decode(text.substring(start, end)));
      } catch (IllegalArgumentException _) {
        throw new IOException("the file has invalid Base64");
      }
      start = text.indexOf(begin, end);
    }
    return blocks;
  }
}
