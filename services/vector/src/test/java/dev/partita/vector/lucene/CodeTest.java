package dev.partita.vector.lucene;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.model.api.DistanceFunction;
import dev.partita.vector.row.Scores;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CodeTest {

  @Test
  void estimatesAreCloseToTheExactSimilarity() {
    Random random = new Random(1);
    for (int round = 0; round < 3_000; round++) {
      DistanceFunction distance = List.of(DistanceFunction.values()).get(round % 3);
      int dimensions = round % 100 == 0 ? 4_096 : 8 + random.nextInt(300);
      float scale = (float) Math.pow(10, random.nextInt(-30, 30));
      float[][] pair = new float[2][dimensions];
      for (int i = 0; i < 2 * dimensions; i++) {
        pair[i % 2][i / 2] = (random.nextFloat() - 0.2f) * scale;
      }
      Code query = new Code(Code.bytes(dimensions), distance == DistanceFunction.DOT_PRODUCT);
      query.load(Code.encode(pair[0], distance));
      double exact = Scores.similarity(distance, new Scores(distance, pair[0]).of(pair[1]));
      double unit = distance == DistanceFunction.COSINE ? 1 : scale;
      assertEquals(
          exact, query.similarity(Code.encode(pair[1], distance)), 0.06 * unit, "round " + round);
    }
  }

  @Test
  void aMappedCodeIsAsSimilarAsItsCopyAtAnyOffset() {
    Random random = new Random(2);
    for (int round = 0; round < 300; round++) {
      DistanceFunction distance = List.of(DistanceFunction.values()).get(round % 3);
      int dimensions = 1 + random.nextInt(300);
      float[][] pair = new float[2][dimensions];
      for (int i = 0; i < 2 * dimensions; i++) {
        pair[i % 2][i / 2] = random.nextFloat() - 0.2f;
      }
      Code query = new Code(Code.bytes(dimensions), distance == DistanceFunction.DOT_PRODUCT);
      query.load(Code.encode(pair[0], distance));
      byte[] other = Code.encode(pair[1], distance);
      int offset = random.nextInt(64);
      try (Arena arena = Arena.ofConfined()) {
        MemorySegment file = arena.allocate(offset + other.length);
        file.asSlice(offset).copyFrom(MemorySegment.ofArray(other));
        assertEquals(query.similarity(other), query.similarity(file, offset), "round " + round);
      }
    }
  }

  @Test
  void theGreatestBytesDoNotOverflow() {
    float[] vector = new float[4_096];
    Arrays.fill(vector, 1, vector.length, 1);
    byte[] code = Code.encode(vector, DistanceFunction.DOT_PRODUCT);
    Code query = new Code(code.length, /* isDotProduct= */ true);
    query.load(code);
    assertEquals(Math.sqrt(4_095), query.similarity(code), 1e-4);
  }
}
