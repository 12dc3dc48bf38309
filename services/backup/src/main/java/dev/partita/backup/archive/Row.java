package dev.partita.backup.archive;

import dev.partita.model.Item;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An item of a base, or a change of an item.
 *
 * @param key a storage key. Its table id is not stored, and is 0 in rows that were read
 * @param time the group time of a change; 0 in a base
 * @param existed whether the item existed before the change
 * @param oldImage null if the item did not exist or the image was not kept
 * @param newImage null if the item was deleted
 */
public record Row(
    byte[] key, long time, boolean existed, @Nullable Item oldImage, @Nullable Item newImage) {
  /** The order within a run. The times of one key's changes strictly increase. */
  public static final Comparator<Row> ORDER =
      (left, right) -> {
        int order = Arrays.compareUnsigned(left.key, right.key);
        return order != 0 ? order : Long.compare(left.time, right.time);
      };

  private static final int TABLE_ID_BYTES = Integer.BYTES;
  private static final int FIXED_BYTES = Short.BYTES + Long.BYTES + 1 + 2 * Integer.BYTES;

  /** A row of a base. */
  public Row(byte[] key, Item item) {
    this(key, 0, /* existed= */ false, null, item);
  }

  /** The storage key of this item in a table. */
  public byte[] keyIn(int tableId) {
    return ByteBuffer.wrap(key.clone()).putInt(tableId).array();
  }

  /** Appends the row to {@code block}, or to a larger copy, which is returned. */
  ByteBuffer write(ByteBuffer block) {
    byte[] before = body(oldImage);
    byte[] after = body(newImage);
    int keyLength = key.length - TABLE_ID_BYTES;
    return Blocks.reserve(block, FIXED_BYTES + keyLength + before.length + after.length)
        .putShort((short) keyLength)
        .put(key, TABLE_ID_BYTES, keyLength)
        .putLong(time)
        .put((byte) (existed ? 1 : 0))
        .putInt(before.length)
        .put(before)
        .putInt(after.length)
        .put(after);
  }

  private static byte[] body(@Nullable Item item) {
    return item == null ? new byte[0] : item.encoded();
  }

  static Row read(ByteBuffer block) {
    byte[] key = new byte[TABLE_ID_BYTES + Short.toUnsignedInt(block.getShort())];
    block.get(key, TABLE_ID_BYTES, key.length - TABLE_ID_BYTES);
    return new Row(key, block.getLong(), block.get() == 1, item(block), item(block));
  }

  /** Copies the body, so that an item does not keep its whole block in memory. */
  private static @Nullable Item item(ByteBuffer block) {
    int length = block.getInt();
    if (length == 0) {
      return null;
    }
    byte[] body = new byte[Objects.checkIndex(length, block.remaining() + 1)];
    block.get(body);
    return Item.ofEncoded(body);
  }
}
