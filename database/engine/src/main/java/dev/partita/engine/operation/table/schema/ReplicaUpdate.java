package dev.partita.engine.operation.table.schema;

import dev.partita.engine.metadata.SharedSettings;
import dev.partita.model.api.TableClass;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One element of UpdateTable's ReplicaUpdates. After {@link ReplicaRules} it has exactly one
 * action.
 *
 * @param delete a region
 */
public record ReplicaUpdate(
    @Nullable Settings create,
    @Nullable Settings update,
    @Nullable String delete,
    @Nullable Disassociation disassociation) {

  /** The Disassociate action. */
  public record Disassociation(String region, DisassociationMode mode) {}

  /** The ways to disassociate a replica. */
  public enum DisassociationMode {
    WAIT_FOR_REPLICATION
  }

  /**
   * What a request wants for the replica in a region.
   *
   * @param reads the overrides of the table and its global indexes
   */
  public record Settings(
      String region, @Nullable String kmsKey, @Nullable TableClass tableClass, List<Reads> reads) {}

  /**
   * The read capacity of a table or global index.
   *
   * @param name of the index, or {@link SharedSettings#TABLE}
   * @param maximum on demand; -1 removes the override
   */
  public record Reads(String name, @Nullable Long units, @Nullable Long maximum) {}

  /** The region that it disassociates; null if it has another action. */
  public @Nullable String disassociate() {
    return disassociation == null ? null : disassociation.region;
  }

  /** The regions of its actions. */
  public List<String> regions() {
    return Stream.of(
            create == null ? null : create.region(),
            update == null ? null : update.region(),
            delete,
            disassociate())
        .filter(Objects::nonNull)
        .toList();
  }
}
