package dev.partita.model.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** TransactGetItems: 1 to 100 consistent reads of the same moment. */
public record TransactGetItemsRequest(
    List<TransactGetItem> transactItems, @Nullable ReturnConsumedCapacity returnConsumedCapacity)
    implements ApiRequest {}
