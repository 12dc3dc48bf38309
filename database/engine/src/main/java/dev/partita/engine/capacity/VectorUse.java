package dev.partita.engine.capacity;

import dev.partita.engine.capacity.Throttle.Access;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The bytes that the searches and writes of a vector index were charged here. Thread-safe. */
public final class VectorUse {
  private final Map<Access, Bytes> counted = new EnumMap<>(Access.class);
  private final int chargedBytesMin;

  /** Requests of one period: their bytes, their number, and the least and most bytes of one. */
  public record Bytes(double sum, long count, double least, double most) {}

  VectorUse(int chargedBytesMin) {
    this.chargedBytesMin = chargedBytesMin;
  }

  /** Counts a search, or the write of a row. Returns the bytes that are charged. */
  public synchronized double add(Access access, double bytes) {
    double charged = Math.max(chargedBytesMin, bytes);
    counted.merge(
        access,
        new Bytes(charged, 1, charged, charged),
        (all, _) ->
            new Bytes(
                all.sum + charged,
                all.count + 1,
                Math.min(all.least, charged),
                Math.max(all.most, charged)));
    return charged;
  }

  /** What was counted since the last call that drained; null if nothing was. */
  public synchronized @Nullable Bytes recent(Access access, boolean drains) {
    return drains ? counted.remove(access) : counted.get(access);
  }
}
