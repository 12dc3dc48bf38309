package dev.partita.engine.group;

import dev.partita.model.Item;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link PageRequest} found.
 *
 * @param items none if they are only counted
 * @param count items that passed the filter
 * @param scannedCount items read
 * @param scannedBytes their sizes, those of rows if a local index was read
 * @param fetchedBytes the sizes of the items that were read for rows
 * @param fetchUnits what these cost, each rounded up alone
 * @param filterBytes what the filter looked through
 * @param lastKey where the page ends; null if the range was read to its end
 */
public record PagePart(
    List<Item> items,
    int count,
    int scannedCount,
    long scannedBytes,
    long fetchedBytes,
    double fetchUnits,
    long filterBytes,
    @Nullable Item lastKey) {}
