package dev.partita.global.replication;

import dev.partita.engine.metadata.ReplicationRecord;
import dev.partita.engine.metadata.Subscription;
import dev.partita.engine.metadata.TableDescriptor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a sender stores, in the settings of its subscription.
 *
 * @param id of the subscription
 * @param departures the {@link Roster#departures} that the last scan, done or pending, covers
 * @param since the group time from which all partitions record changes; 0 until they do
 * @param scanFrom null if no scan is pending; else the key at which it continues, in hexadecimal,
 *     and empty at the start
 */
record SenderState(
    String id, String globalId, int member, int departures, long since, @Nullable String scanFrom) {
  static final String KIND = ReplicationRecord.SUBSCRIPTION_KIND;

  private static final String VERSION = "1";

  /** The states of all senders of a table. */
  static List<SenderState> all(TableDescriptor table) {
    return table.derived().subscriptions().stream()
        .filter(each -> each.kind().equals(KIND))
        .map(SenderState::of)
        .toList();
  }

  /** The state of the sender to a member; null if it has not subscribed. */
  static @Nullable SenderState find(TableDescriptor table, String globalId, int member) {
    for (SenderState state : all(table)) {
      if (state.member == member && state.globalId.equals(globalId)) {
        return state;
      }
    }
    return null;
  }

  static SenderState of(Subscription subscription) {
    Map<String, String> settings = subscription.settings();
    if (!VERSION.equals(settings.get("version"))) {
      throw new IllegalStateException(
          "subscription " + subscription.id() + " has an unknown version");
    }
    return new SenderState(
        subscription.id(),
        Objects.requireNonNull(settings.get("table")),
        Integer.parseInt(Objects.requireNonNull(settings.get("member"))),
        Integer.parseInt(Objects.requireNonNull(settings.get("departures"))),
        Long.parseLong(Objects.requireNonNull(settings.get("since"))),
        settings.get("scan"));
  }

  Subscription subscription() {
    Map<String, String> settings = new HashMap<>();
    settings.put("version", VERSION);
    settings.put("table", globalId);
    settings.put("member", Integer.toString(member));
    settings.put("departures", Integer.toString(departures));
    settings.put("since", Long.toString(since));
    if (scanFrom != null) {
      settings.put("scan", scanFrom);
    }
    return new Subscription(id, KIND, /* oldImages= */ false, Map.copyOf(settings));
  }

  /** Whether the subscription alone now delivers everything that the member lacks. */
  boolean isComplete(Roster roster) {
    return since != 0 && scanFrom == null && departures == roster.departures();
  }

  SenderState withSince(long time) {
    return new SenderState(id, globalId, member, departures, time, scanFrom);
  }

  SenderState withScanFrom(@Nullable String key) {
    return new SenderState(id, globalId, member, departures, since, key);
  }
}
