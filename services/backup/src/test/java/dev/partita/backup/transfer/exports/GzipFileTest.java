package dev.partita.backup.transfer.exports;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.partita.backup.transfer.OutputBuffer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class GzipFileTest {
  @Test
  void writesOfAnyLengthRoundTripInConsecutiveFiles() throws IOException {
    Random random = new Random(1);
    try (GzipFile file = new GzipFile()) {
      for (int size : new int[] {3 << 20, 0, 1, 240 << 10, (240 << 10) + 1}) {
        byte[] text = new byte[size];
        random.nextBytes(text);
        file.start();
        for (int done = 0; done < size; ) {
          int count = Math.min(size - done, 1 << random.nextInt(21));
          file.write(text, done, count);
          done += count;
        }
        OutputBuffer content = file.finish();
        try (InputStream in =
            new GZIPInputStream(new ByteArrayInputStream(content.array(), 0, content.size()))) {
          assertArrayEquals(text, in.readAllBytes());
        }
      }
    }
  }
}
