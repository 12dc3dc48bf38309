package dev.partita.model.api;

import dev.partita.model.Item;
import org.jspecify.annotations.Nullable;

/** GetItem. The item is null if it does not exist. */
public record GetItemResponse(@Nullable Item item, @Nullable ConsumedCapacity consumedCapacity)
    implements ApiResponse {}
