package dev.partita.engine.metadata;

import dev.partita.model.api.TableClass;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings in which one replica differs from the {@link SharedSettings}. The maps have the
 * names of global indexes as keys, and {@link SharedSettings#TABLE} for the table.
 *
 * @param readUnits provisioned read capacity units
 * @param readMaxima maximum read request units on demand
 * @param kmsKey the ARN of its customer managed key; null if it has none
 */
public record ReplicaOverrides(
    Map<String, Long> readUnits,
    Map<String, Long> readMaxima,
    @Nullable TableClass tableClass,
    @Nullable String kmsKey) {

  /** Everything is inherited. */
  public static final ReplicaOverrides NONE = new ReplicaOverrides(Map.of(), Map.of(), null, null);
}
