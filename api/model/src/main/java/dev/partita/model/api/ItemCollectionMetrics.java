package dev.partita.model.api;

import dev.partita.model.Item;
import java.util.List;

/**
 * The size of an item collection after a write. Exists only for tables with local indexes.
 *
 * @param itemCollectionKey name and value of the partition key
 * @param sizeEstimateRangeGb lower and upper bound in gigabytes
 */
public record ItemCollectionMetrics(Item itemCollectionKey, List<Double> sizeEstimateRangeGb) {}
