package dev.partita.engine.group;

/**
 * What a transaction does to one item. The items of a transaction have different keys.
 *
 * @param schemaVersion the schema that it was planned with
 * @param key the storage key of the item
 * @param images what its outcome must have
 */
public record TransactionItem(
    PartitionId partition,
    int tableId,
    long schemaVersion,
    byte[] key,
    ItemWrite write,
    Images images) {}
