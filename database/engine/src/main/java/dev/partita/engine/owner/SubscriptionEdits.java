package dev.partita.engine.owner;

import dev.partita.engine.cluster.PeerMessage;
import dev.partita.engine.feed.TableFeed;
import dev.partita.engine.metadata.Subscription;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ErrorType;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Stores an owner's subscriptions through the metadata leader, by compare-and-set. Blocks. */
final class SubscriptionEdits {
  private static final int ATTEMPTS_MAX = 10;
  private static final int TABLE_ID = 1;
  private static final int VERSION = 2;
  private static final int SUBSCRIPTION = 3;
  private static final byte[] CONFLICT = {1};

  final OwnerChannel channel;
  private final TableOwners owners;

  SubscriptionEdits(TableOwners owners) {
    this.owners = owners;
    this.channel = new OwnerChannel(owners, PeerMessage.TABLE_OWNER, this::store);
  }

  /** Returns once this node knows every change of the catalog that preceded the call. */
  void catchUp() throws IOException {
    var _ = channel.call(TableOwners.METADATA_GROUP, new byte[0]);
  }

  void edit(TableOwnership ownership, TableFeed feed, Consumer<List<Subscription>> edit)
      throws IOException {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      ownership.confirm();
      TableDescriptor table = feed.table();
      List<Subscription> subscriptions = new ArrayList<>(table.derived().subscriptions());
      edit.accept(subscriptions);
      FieldWriter request =
          new FieldWriter().integer(TABLE_ID, table.tableId()).integer(VERSION, table.version());
      subscriptions.forEach(each -> request.nested(SUBSCRIPTION, each.encode()));
      if (!Arrays.equals(CONFLICT, channel.call(TableOwners.METADATA_GROUP, request.toRecord()))) {
        return;
      }
    }
    throw new IOException("the table keeps changing; failed to store its subscriptions");
  }

  private byte[] store(byte[] body) throws IOException {
    if (body.length == 0) {
      return body;
    }
    FieldReader request = FieldReader.ofRecord(body);
    TableDescriptor table = owners.catalog.find((int) request.integer(TABLE_ID, 0));
    if (table == null) {
      return CONFLICT;
    }
    TableFeed feed = owners.feed(table);
    try {
      feed.edit(all -> {
        if (feed.table().version() != request.integer(VERSION, 0)) {
          throw new ApiException(new ApiError(ErrorType.RESOURCE_IN_USE, "the table has changed"));
        }
        all.clear();
        request.nested(SUBSCRIPTION).forEach(each -> all.add(Subscription.decode(each)));
      });
      return new byte[0];
    } catch (ApiException rejected) {
      if (rejected.error().type() != ErrorType.RESOURCE_IN_USE) {
        throw rejected;
      }
      return CONFLICT;
    }
  }
}
