package dev.partita.server.dax;

import dev.partita.base.Bytes;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;

/**
 * What one DAX node sends to another; see docs/internals/formats.md.
 *
 * @param session random; changes when the sender restarts
 * @param address where clients reach the sender; resolved
 * @param total the invalidations meant for the receiver in this session, including {@code keys} and
 *     any that were dropped
 */
record GossipMessage(long session, InetSocketAddress address, long total, List<Key> keys) {
  private static final int SESSION = 1;
  private static final int ADDRESS = 2;
  private static final int PORT = 3;
  private static final int TOTAL = 4;
  private static final int KEYS = 5;
  private static final int TABLE = 1;
  private static final int KEY = 2;

  /** An item to drop from a cache. */
  record Key(String table, Bytes key) {
    private static final long OVERHEAD_BYTES = 128;

    /** An estimate of its heap, and more than its encoded size. */
    long bytes() {
      return OVERHEAD_BYTES + table.length() + key.size();
    }
  }

  byte[] encode() {
    FieldWriter out =
        new FieldWriter()
            .integer(SESSION, session)
            .bytes(ADDRESS, address.getAddress().getAddress())
            .integer(PORT, address.getPort())
            .integer(TOTAL, total);
    for (Key key : keys) {
      out.nested(KEYS, new FieldWriter().text(TABLE, key.table).bytes(KEY, key.key.array()));
    }
    return out.toRecord();
  }

  static GossipMessage decode(byte[] record) {
    FieldReader in = FieldReader.ofRecord(record);
    try {
      return new GossipMessage(
          in.integer(SESSION, 0),
          new InetSocketAddress(
              InetAddress.getByAddress(in.bytes(ADDRESS)), (int) in.integer(PORT, 0)),
          in.integer(TOTAL, 0),
          in.nested(KEYS).stream()
              .map(key -> new Key(key.text(TABLE), Bytes.wrap(key.bytes(KEY))))
              .toList());
    } catch (UnknownHostException malformed) {
      throw new IllegalArgumentException("malformed address of a DAX node", malformed);
    }
  }
}
