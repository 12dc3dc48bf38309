package dev.partita.engine.group;

import dev.partita.storage.format.KeyRange;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The keys of a group's own records: in META, in the change log and among expiry times. */
final class GroupKeys {
  private static final byte DESCRIPTOR = 'd';
  private static final byte COUNTERS = 'c';
  private static final byte CHANGE_LOG = 'l';
  private static final byte INDEX_MARK = 'm';
  private static final byte COLLECTION_BYTES = 'b';
  private static final byte INCOMING = 'i';
  private static final byte HANDOVER = 'o';
  private static final byte ENDED_MOVE = 'v';
  private static final byte LAST_ARRIVAL = 'a';
  private static final byte INSTALL_FENCE = 'f';

  private GroupKeys() {}

  static byte[] descriptor(PartitionId partition) {
    return key(DESCRIPTOR, partition);
  }

  static byte[] counters(PartitionId partition) {
    return key(COUNTERS, partition);
  }

  /** The state of a partition's change log. */
  static byte[] changeLog(PartitionId partition) {
    return key(CHANGE_LOG, partition);
  }

  /** How far the changes of {@code source} have come in a partition of a global index. */
  static byte[] indexMark(PartitionId indexPartition, PartitionId source) {
    return ByteBuffer.allocate(1 + 2 * Long.BYTES)
        .put(INDEX_MARK)
        .putLong(indexPartition.value())
        .putLong(source.value())
        .array();
  }

  /** Where the marks of a partition of a global index start. */
  static byte[] indexMarks(PartitionId indexPartition) {
    return key(INDEX_MARK, indexPartition);
  }

  /** The source partition in the key of a mark. */
  static PartitionId markSource(byte[] key) {
    return new PartitionId(ByteBuffer.wrap(key).getLong(1 + Long.BYTES));
  }

  /** The bytes of an item collection, of a table with local indexes. */
  static byte[] collectionBytes(byte[] collectionPrefix) {
    return ByteBuffer.allocate(1 + collectionPrefix.length)
        .put(COLLECTION_BYTES)
        .put(collectionPrefix)
        .array();
  }

  /** The prefix of the item collection in the key of its bytes. */
  static byte[] collection(byte[] key) {
    return Arrays.copyOfRange(key, 1, key.length);
  }

  static byte[] incoming(PartitionId child) {
    return key(INCOMING, child);
  }

  static byte[] handover(PartitionId parent) {
    return key(HANDOVER, parent);
  }

  static byte[] endedMove(int tableId, PartitionId child) {
    return ByteBuffer.allocate(1 + Integer.BYTES + Long.BYTES)
        .put(ENDED_MOVE)
        .putInt(tableId)
        .putLong(child.value())
        .array();
  }

  /** Names the last partition of a table that moved into the group. */
  static byte[] lastArrival(int tableId) {
    return ByteBuffer.allocate(1 + Integer.BYTES).put(LAST_ARRIVAL).putInt(tableId).array();
  }

  static byte[] installFence(int tableId) {
    return ByteBuffer.allocate(1 + Integer.BYTES).put(INSTALL_FENCE).putInt(tableId).array();
  }

  static KeyRange allIncoming() {
    return all(INCOMING);
  }

  static KeyRange allHandovers() {
    return all(HANDOVER);
  }

  /** The keys of all descriptors. */
  static KeyRange allDescriptors() {
    return all(DESCRIPTOR);
  }

  /** The keys of the counters of all partitions. */
  static KeyRange allCounters() {
    return all(COUNTERS);
  }

  /** The keys of the change log states of all partitions. */
  static KeyRange allChangeLogs() {
    return all(CHANGE_LOG);
  }

  /** The keys of all marks of indexes. */
  static KeyRange allIndexMarks() {
    return all(INDEX_MARK);
  }

  private static KeyRange all(byte kind) {
    return KeyRange.of(new byte[] {kind}, new byte[] {(byte) (kind + 1)});
  }

  /** The partition in a key of counters, of a change log state or of a mark. */
  static PartitionId partition(byte[] key) {
    return new PartitionId(ByteBuffer.wrap(key).getLong(1));
  }

  /** The change of a sequence, in the change log. */
  static byte[] change(PartitionId partition, long sequence) {
    return ByteBuffer.allocate(2 * Long.BYTES).putLong(partition.value()).putLong(sequence).array();
  }

  /** The sequence in the key of a change. */
  static long changeSequence(byte[] key) {
    return ByteBuffer.wrap(key).getLong(Long.BYTES);
  }

  /**
   * The mark that an item expires at {@code second}.
   *
   * @param under {@link PartitionDescriptor#expiryMarks}
   * @param itemKey or the start of a range of items
   */
  static byte[] expiry(PartitionId under, long second, byte[] itemKey) {
    return ByteBuffer.allocate(2 * Long.BYTES + itemKey.length)
        .putLong(under.value())
        .putLong(second)
        .put(itemKey)
        .array();
  }

  /** The second in the key of an expiry mark. */
  static long expirySecond(byte[] key) {
    return ByteBuffer.wrap(key).getLong(Long.BYTES);
  }

  /** The item key in the key of an expiry mark. */
  static byte[] expiringItem(byte[] key) {
    return Arrays.copyOfRange(key, 2 * Long.BYTES, key.length);
  }

  /** The start of a partition's keys in the change log and among the expiry times. */
  static byte[] ofPartition(PartitionId partition) {
    return ByteBuffer.allocate(Long.BYTES).putLong(partition.value()).array();
  }

  /** The least key after them. */
  static byte[] afterPartition(PartitionId partition) {
    return ByteBuffer.allocate(Long.BYTES).putLong(partition.value() + 1).array();
  }

  private static byte[] key(byte kind, PartitionId partition) {
    return ByteBuffer.allocate(1 + Long.BYTES).put(kind).putLong(partition.value()).array();
  }
}
