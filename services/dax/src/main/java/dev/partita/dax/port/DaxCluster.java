package dev.partita.dax.port;

import dev.partita.base.Bytes;
import java.net.InetSocketAddress;
import java.util.List;

/** The other DAX servers in front of the same tables. */
public interface DaxCluster {
  /** A server without peers. */
  DaxCluster ALONE =
      new DaxCluster() {
        @Override
        public List<Member> members() {
          return List.of();
        }

        @Override
        public void invalidate(String tableName, Bytes key) {}
      };

  /**
   * The servers that are up, including this one, in the same order on every node. The first is
   * announced as leader, which some clients send all writes to. If the list is empty, the server
   * announces only itself.
   */
  List<Member> members();

  /**
   * Makes every other server drop an item from its cache, within a second. Called after each write
   * that succeeded or has an unknown outcome.
   *
   * @param key opaque, at most 4 KiB
   */
  void invalidate(String tableName, Bytes key);

  /**
   * A server as clients reach it.
   *
   * @param id positive and stable
   * @param address resolved; a wildcard address stands for the one that the client connected to
   */
  record Member(long id, InetSocketAddress address) {}
}
