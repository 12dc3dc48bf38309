package dev.partita.dax.operation;

import dev.partita.base.Bytes;
import dev.partita.dax.cache.AttributeLists;
import dev.partita.dax.cache.CachedReply;
import dev.partita.dax.cache.Table;
import dev.partita.dax.cbor.CborException;
import dev.partita.dax.cbor.CborReader;
import dev.partita.dax.cbor.CborWriter;
import dev.partita.dax.codec.AttributeList;
import dev.partita.dax.codec.CborItem;
import dev.partita.dax.codec.DaxException;
import dev.partita.dax.codec.Json;
import dev.partita.dax.codec.Projection;
import dev.partita.dax.codec.Replies;
import dev.partita.dax.codec.RequestBody;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes items, which travel as the id of an attribute list and the values. */
final class Items {
  private static final byte[] MISSING = Replies.fields().end().toBytes();

  /** Where the item begins in the reply to GetItem. */
  private static final int ITEM_START = Replies.fields().integer(Replies.ITEM).size();

  private final AttributeLists lists;

  Items(AttributeLists lists) {
    this.lists = lists;
  }

  AttributeList list(long id) {
    return Upstream.await(lists.find(id))
        .orElseThrow(() ->
            DaxException.invalid(
                "The DAX server no longer knows attribute list " + id + "; create a new client"));
  }

  /** Writes the object of an item that a client sent. */
  void toJson(RequestBody body, CborItem key, CborReader attributes) {
    body.object().attributes(key);
    for (String name : list(attributes.integer()).names()) {
      if (key.values().containsKey(name)) {
        throw new CborException("an attribute list contains a key attribute");
      }
      body.attribute(name, attributes);
    }
    attributes.expectEnd();
    body.end();
  }

  /** Writes the non-key attributes in a byte string. */
  AttributeList write(CborWriter out, Table table, CborItem item) {
    List<String> names = new ArrayList<>(item.values().keySet());
    names.removeIf(table.keys().schema()::contains);
    AttributeList list = lists.forReply(names);
    CborWriter content = new CborWriter().integer(list.id());
    names.forEach(name -> content.raw(item.require(name)));
    out.bytes(content);
    return list;
  }

  /** Writes the projected values if there is a projection, otherwise the non-key attributes. */
  void write(CborWriter out, Table table, CborItem item, @Nullable Projection projection) {
    if (projection == null) {
      write(out, table, item);
    } else {
      projection.write(out, item);
    }
  }

  /** Writes the attributes for UPDATED_OLD and UPDATED_NEW. */
  void writeUpdated(CborWriter out, CborItem item) {
    CborWriter content = new CborWriter().integer(lists.forReply(item.values().keySet()).id());
    content.openMap();
    int ordinal = 0;
    for (byte[] value : item.values().values()) {
      content.integer(ordinal++).raw(value);
    }
    out.bytes(content.end());
  }

  /** The reply to GetItem; null means that there is no item. */
  CachedReply reply(Table table, @Nullable CborItem item) {
    if (item == null) {
      return new CachedReply(table, MISSING, List.of());
    }
    CborWriter out = Replies.fields().integer(Replies.ITEM);
    AttributeList list = write(out, table, item);
    return new CachedReply(table, out.end().toBytes(), List.of(list));
  }

  static @Nullable CborItem orNull(Json item) {
    return item.exists() ? CborItem.of(item) : null;
  }

  static boolean exists(CachedReply reply) {
    return !reply.lists().isEmpty();
  }

  /** Writes an existing cached item, like the method for an item from the backend. */
  static void write(CborWriter out, CachedReply reply, Bytes key, @Nullable Projection projection) {
    byte[] bytes = reply.bytes();
    if (projection == null) {
      out.raw(bytes, ITEM_START, bytes.length - 1);
      return;
    }
    CborItem item = reply.table().keys().decode(new CborReader(key.array()));
    CborReader values = new CborReader(bytes, ITEM_START, bytes.length).nested();
    values.skip();
    reply.lists().getFirst().names().forEach(name -> item.values().put(name, values.raw()));
    projection.write(out, item);
  }

  /** The reply to a GetItem that may have a projection. */
  static byte[] project(CachedReply reply, Bytes key, @Nullable Projection projection) {
    if (projection == null || !exists(reply)) {
      return reply.bytes();
    }
    CborWriter out = Replies.fields().integer(Replies.ITEM);
    write(out, reply, key, projection);
    return out.end().toBytes();
  }
}
