package dev.partita.backup.archive;

import dev.partita.backup.job.JobIds;
import dev.partita.engine.metadata.Subscription;
import dev.partita.engine.metadata.TableDescriptor;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The point-in-time recovery setting of a table, stored as a subscription.
 *
 * @param archiveId the archive that follows the table now
 * @param windowId the first archive since recovery was enabled; each gap starts another
 */
public record Recovery(String archiveId, String windowId, int days) {
  /** The kind of its subscription. */
  public static final String KIND = "recovery";

  /** The setting of a table; null if recovery is off. */
  public static @Nullable Recovery of(TableDescriptor table) {
    return table.derived().subscriptions().stream()
        .filter(each -> each.kind().equals(KIND))
        .map(Recovery::of)
        .findAny()
        .orElse(null);
  }

  public static Recovery of(Subscription subscription) {
    return new Recovery(
        subscription.id(),
        Objects.requireNonNull(subscription.settings().get("window")),
        Integer.parseInt(Objects.requireNonNull(subscription.settings().get("days"))));
  }

  /** The setting of a table on which recovery is enabled now. */
  public static Recovery enable(int days, long nowMillis) {
    String id = JobIds.next(nowMillis);
    return new Recovery(id, id, days);
  }

  /** Its subscription. Old images are needed until the first base is restorable. */
  public Subscription subscription() {
    return new Subscription(
        archiveId,
        KIND,
        /* oldImages= */ true,
        Map.of("window", windowId, "days", Integer.toString(days)));
  }
}
