package dev.partita.testing.reference;

/**
 * Deliberate mistakes for the model. The random comparison must find every one of them: this is how
 * the comparison itself is tested.
 */
public enum Mutation {
  /** No mistake. */
  NONE,
  /** Numbers below zero are ordered by their digits. */
  NEGATIVE_NUMBERS_ORDERED_AS_TEXT,
  /** Strings are ordered by UTF-16 units instead of UTF-8 bytes. */
  STRINGS_ORDERED_BY_UTF16,
  /** Bytes above 127 come before the others. */
  BINARY_ORDERED_SIGNED,
  /** {@code <>} is false if an operand is missing. */
  NOT_EQUAL_FALSE_ON_MISSING,
  /** {@code BETWEEN} leaves out its bounds. */
  BETWEEN_EXCLUSIVE,
  /** {@code contains} only searches strings. */
  CONTAINS_SUBSTRING_ONLY,
  /** The legacy NOT_CONTAINS holds for a missing attribute. */
  NOT_CONTAINS_TRUE_ON_MISSING,
  /** ConditionalOperator OR is treated as AND. */
  CONDITIONAL_OPERATOR_IGNORED,
  /** Each element of a set counts one byte more. */
  SET_ELEMENT_COSTS_ONE_MORE,
  /** An item may have 400,000 bytes. */
  ITEM_LIMIT_DECIMAL,
  /** UPDATED_OLD and UPDATED_NEW return whole top-level attributes. */
  UPDATED_RETURNS_WHOLE_ATTRIBUTE,
  /** A SET sees the result of the previous SET. */
  SET_READS_NEW_VALUES,
  /** Deleting the last element of a set leaves an empty set. */
  LAST_SET_ELEMENT_LEAVES_EMPTY_SET,
  /** A REMOVE on a missing item creates it. */
  REMOVE_CREATES_ITEM,
  /** An element set past the end of a list is dropped. */
  SET_PAST_END_DROPPED,
  /** Sums are computed in binary floating point. */
  ARITHMETIC_IN_DOUBLE,
  /** PutItem keeps attributes that the new item lacks. */
  PUT_MERGES,
  /** ReturnValuesOnConditionCheckFailure is ignored. */
  CONDITION_FAILURE_RETURNS_NO_ITEM,
  /** Limit counts items after filtering. */
  LIMIT_COUNTS_MATCHES,
  /** The 1 MB of a page count items after filtering. */
  PAGE_SIZE_COUNTS_MATCHES,
  /** There is no LastEvaluatedKey if the page ends with the last item. */
  NO_LAST_KEY_AT_EXACT_LIMIT,
  /** ExclusiveStartKey is included. */
  START_KEY_INCLUSIVE,
  /** A descending Query starts at the wrong side of ExclusiveStartKey. */
  DESCENDING_START_IGNORED,
  /** The first segment of a parallel Scan also reads the last one's items. */
  SEGMENTS_OVERLAP,
  /** Eventually consistent reads cost as much as strongly consistent ones. */
  EVENTUAL_READ_COSTS_AS_STRONG,
  /** A delete costs one unit, whatever it deletes. */
  DELETE_COSTS_ONE_UNIT,
  /** An update costs the size of the new item, even if the old one was larger. */
  WRITE_COSTS_NEW_SIZE,
  /** BatchGetItem rounds the capacity of all items together. */
  BATCH_GET_ROUNDED_ONCE,
  /** A projection puts each list element into a separate list, unsorted. */
  PROJECTED_INDEXES_UNSORTED,
  /** A failed condition still writes. */
  FAILED_CONDITION_WRITES,
  /** An index contains items that lack its sort key. */
  INDEX_TAKES_ITEMS_WITHOUT_SORT_KEY,
  /** Only the first of several sort keys orders an index. */
  INDEX_ORDERED_BY_FIRST_SORT_KEY,
  /** An index with KEYS_ONLY contains all attributes. */
  KEYS_ONLY_PROJECTS_ALL,
  /** When an index key changes, the old entry remains. */
  GLOBAL_INDEX_KEEPS_OLD_ENTRIES,
  /** LastEvaluatedKey of an index lacks the table's key. */
  INDEX_LAST_KEY_WITHOUT_TABLE_KEY,
  /** A global index allows consistent reads. */
  GLOBAL_INDEX_READ_CONSISTENTLY,
  /** A local index returns only the attributes that it contains. */
  LOCAL_INDEX_FETCHES_NOTHING,
  /** Reading missing attributes from the table costs nothing in a local index. */
  LOCAL_INDEX_FETCHES_FREELY,
  /** An index key may have a wrong type. */
  INDEX_KEY_TYPE_UNCHECKED,
  /** An index key may be empty. */
  EMPTY_INDEX_KEY_ACCEPTED,
  /** A write that does not change an index entry costs index units anyway. */
  UNCHANGED_INDEX_ENTRY_COSTS,
  /** Moving an entry costs as much as changing it. */
  INDEX_KEY_CHANGE_COSTS_ONE_WRITE,
  /** A write that changes nothing creates a stream record. */
  STREAM_RECORDS_EVERY_WRITE,
  /** Deletes create no stream records. */
  STREAM_FORGETS_DELETES,
  /** All stream records contain both images. */
  STREAM_SHOWS_ALL_IMAGES,
  /** The old image is the new one. */
  STREAM_OLD_IMAGE_IS_NEW,
  /** The size of a stream record does not include the keys. */
  STREAM_SIZE_WITHOUT_KEYS,
  /** A cancelled transaction carries out some of its actions. */
  TRANSACTION_NOT_ATOMIC,
  /** Only the first failed action of a transaction is reported. */
  TRANSACTION_STOPS_AT_FIRST_REASON,
  /** Cancellation reasons contain no items. */
  TRANSACTION_REASON_WITHOUT_ITEM,
  /** Condition checks of transactions always hold. */
  TRANSACTION_IGNORES_CHECKS,
  /** A transaction may contain an item twice. */
  TRANSACTION_TAKES_ITEM_TWICE,
  /** Transactions cost as much as single operations. */
  TRANSACTION_COSTS_NOT_DOUBLED,
  /** A repeated transaction takes effect again. */
  TRANSACTION_TOKEN_FORGOTTEN,
  /** A token may be used for another transaction. */
  TRANSACTION_TOKEN_OF_ANOTHER_ACCEPTED,
  /** TransactGetItems returns items that are empty after the projection. */
  TRANSACTION_SHOWS_EMPTY_ITEMS
}
