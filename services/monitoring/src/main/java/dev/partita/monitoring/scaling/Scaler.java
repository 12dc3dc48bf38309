package dev.partita.monitoring.scaling;

import dev.partita.base.Clock;
import dev.partita.engine.capacity.Throttle.Access;
import dev.partita.engine.metadata.ReplicationRecord;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.monitoring.alarm.Alarm.State;
import dev.partita.monitoring.alarm.Alarms;
import dev.partita.monitoring.documents.Documents;
import dev.partita.monitoring.documents.RecordFailures;
import dev.partita.monitoring.metric.MetricPoint;
import dev.partita.monitoring.scaling.ScalingPolicy.AlarmKind;
import dev.partita.monitoring.series.Series;
import dev.partita.monitoring.series.SeriesReader;
import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.ServiceException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Changes provisioned units as targets, policies and scheduled actions want it.
 *
 * <p>Source: AWS, "How target tracking scaling works"; answers of AWS, October 2026.
 */
public final class Scaler {
  /** When units were last raised by a policy, in seconds since 1970; kept with the target. */
  static final String LAST_OUT = "LastScaleOut";

  static final String LAST_OUT_UNITS = "LastScaleOutUnits";
  static final String LAST_IN = "LastScaleIn";
  private static final long MINUTE = 60;

  /** Actions that were due while no node looked are made up for, if that was not long ago. */
  private static final long MISSED_SECONDS_MAX = 24 * 60 * MINUTE;

  private final TableCatalog catalog;
  private final Documents documents;
  private final Alarms alarms;
  private final Activities activities;
  private final ProvisionedUnits.TableUpdater updater;
  private final Clock clock;
  private final RecordFailures failures = new RecordFailures();

  /** The alarms that hold targets at a bound, so that this is recorded once and not each minute. */
  private final Map<ScalableResource, AlarmKind> atBound = new HashMap<>();

  /** The last minute that was looked at, in seconds since 1970; 0 for none. */
  private long lastMinute;

  /**
   * Works on what {@code documents} have.
   *
   * @param updater carries out UpdateTable
   */
  public Scaler(
      TableCatalog catalog,
      Documents documents,
      Alarms alarms,
      ProvisionedUnits.TableUpdater updater,
      Clock clock) {
    this.catalog = catalog;
    this.documents = documents;
    this.alarms = alarms;
    this.activities = new Activities(documents);
    this.updater = updater;
    this.clock = clock;
  }

  private void change(
      ScalableResource resource, ProvisionedUnits units, long wanted, String cause) {
    TableDescriptor table = catalog.find(resource.table());
    ReplicationRecord record = table == null ? null : table.replication();
    String failure =
        record != null && resource.access() == Access.READ
            ? ProvisionedUnits.override(resource, record.self().region(), wanted, updater)
            : units.change(resource, wanted, updater);
    activities.add(resource, wanted, cause, failure, Instant.ofEpochMilli(clock.wallMillis()));
  }

  /** Brings the units between the bounds of a target that was registered or changed. */
  void keepInRange(ScalableResource resource, Parameters target) {
    keepInRange(resource, target, "minimum or maximum capacity was changed");
  }

  private void keepInRange(ScalableResource resource, Parameters target, String cause) {
    ProvisionedUnits units = ProvisionedUnits.of(catalog, resource);
    if (units != null) {
      long present = units.of(resource.access());
      long wanted = within(present, target);
      if (wanted != present) {
        change(resource, units, wanted, cause);
      }
    }
  }

  private static long within(long units, Parameters target) {
    ScalingService.checkBounds(target.integer("MinCapacity"), target.integer("MaxCapacity"));
    return Math.clamp(units, target.integer("MinCapacity"), target.integer("MaxCapacity"));
  }

  /**
   * Looks at all targets. To be called once a minute, on one node, after the alarms were checked.
   */
  public void run(SeriesReader reader) {
    long minute = reader.now() / MINUTE * MINUTE;
    long first =
        lastMinute == 0 || lastMinute >= minute
            ? minute
            : Math.max(lastMinute + MINUTE, minute - MISSED_SECONDS_MAX);
    lastMinute = minute;
    atBound.keySet().removeIf(resource -> catalog.find(resource.table()) == null);
    documents.stream(ScalingService.TARGET, "")
        .forEach(target ->
            failures.isolate(
                "scalable target "
                    + target.optionalText("ResourceId")
                    + " "
                    + target.optionalText("ScalableDimension"),
                () -> scale(target, first, minute, reader)));
  }

  private void scale(Parameters target, long first, long last, SeriesReader reader) {
    ScalableResource resource = ScalableResource.of(target);
    if (catalog.find(resource.table()) != null) {
      track(resource, runActions(resource, target, first, last), reader);
    }
  }

  /** The valid actions or policies of a resource. Earlier versions also stored invalid ones. */
  private <T> List<T> load(
      String kind, String nameMember, ScalableResource resource, Function<Parameters, T> parser) {
    List<T> valid = new ArrayList<>();
    documents.stream(kind, resource.key() + "|")
        .forEach(document ->
            failures.isolate(
                kind + " " + document.optionalText(nameMember) + " of " + resource.key(),
                () -> valid.add(parser.apply(document))));
    return valid;
  }

  /**
   * Carries out scheduled actions.
   *
   * @param first the first minute that nobody has looked at, in seconds since 1970
   * @param last the present minute
   * @return the target as it is then
   */
  private Parameters runActions(
      ScalableResource resource, Parameters target, long first, long last) {
    List<ScheduledAction> actions =
        load(ScalingService.ACTION, "ScheduledActionName", resource, ScheduledAction::of);
    Parameters present = target;
    if (target.structure("SuspendedState").flag("ScheduledScalingSuspended", false)) {
      return present;
    }
    for (long second = first; second <= last && !actions.isEmpty(); second += MINUTE) {
      for (ScheduledAction action : actions) {
        if (action.isDue(Instant.ofEpochSecond(second))) {
          present = runAction(resource, present, action);
        }
      }
    }
    return present;
  }

  /** Returns the new target. An action with one bound fails if that conflicts with the other. */
  private Parameters runAction(
      ScalableResource resource, Parameters target, ScheduledAction action) {
    Map<String, Object> members = target.members();
    members.putAll(action.bounds());
    Parameters changed = new Parameters(members);
    String cause = "scheduled action name " + action.name() + " was triggered";
    try {
      ScalingService.checkBounds(changed.integer("MinCapacity"), changed.integer("MaxCapacity"));
    } catch (ServiceException conflict) {
      activities.add(
          resource,
          Collections.min(action.bounds().values()),
          cause,
          RecordFailures.message(conflict),
          Instant.ofEpochMilli(clock.wallMillis()));
      return target;
    }
    documents.put(ScalingService.TARGET, resource.key(), members);
    keepInRange(resource, changed, cause);
    return changed;
  }

  /** What a policy asks for. */
  private record Wish(ScalingPolicy policy, AlarmKind alarm, long units) {
    String cause() {
      return "monitor alarm %s in state ALARM triggered policy %s"
          .formatted(policy.alarmName(alarm), policy.name());
    }
  }

  private void recordBound(
      ScalableResource resource, @Nullable Wish wish, long present, Parameters target) {
    boolean isHigh = wish != null && wish.alarm == AlarmKind.HIGH;
    if (wish == null || present != target.integer(isHigh ? "MaxCapacity" : "MinCapacity")) {
      atBound.remove(resource);
    } else if (atBound.put(resource, wish.alarm) != wish.alarm) {
      activities.addSkipped(
          resource, isHigh, present, wish.cause(), Instant.ofEpochMilli(clock.wallMillis()));
    }
  }

  private void track(ScalableResource resource, Parameters target, SeriesReader reader) {
    ProvisionedUnits units = ProvisionedUnits.of(catalog, resource);
    List<ScalingPolicy> policies =
        load(
            ScalingService.POLICY,
            "PolicyName",
            resource,
            document -> ScalingPolicy.of(document).validated());
    if (units == null || policies.isEmpty()) {
      return;
    }
    long present = units.of(resource.access());
    List<Wish> wishes = new ArrayList<>();
    for (ScalingPolicy policy : policies) {
      failures.isolate(
          "the alarms of policy " + policy.name() + " of " + resource.key(),
          () -> Optional.ofNullable(wish(policy, target, reader)).ifPresent(wishes::add));
    }
    Wish most = null;
    for (Wish wish : wishes) {
      most = most == null || wish.units > most.units ? wish : most;
    }
    recordBound(resource, most, present, target);
    if (most != null && mayChange(most, present, wishes, policies.size(), target, reader.now())) {
      change(resource, units, most.units, most.cause());
      Map<String, Object> changed = target.members();
      if (most.units > present) {
        changed.put(LAST_OUT, reader.now());
        changed.put(LAST_OUT_UNITS, most.units);
      } else {
        changed.put(LAST_IN, reader.now());
      }
      documents.put(ScalingService.TARGET, resource.key(), changed);
      units = ProvisionedUnits.of(catalog, resource);
    }
    if (units != null) {
      for (ScalingPolicy policy : policies) {
        policy.setAlarms(alarms, units.of(resource.access()));
      }
    }
  }

  /**
   * Units are raised if any policy asks for more, and lowered if all agree. A raise need not wait
   * for a smaller one to take effect, and ends the time for which nothing is lowered.
   */
  private static boolean mayChange(
      Wish most, long present, List<Wish> wishes, int policies, Parameters target, long now) {
    Parameters suspended = target.structure("SuspendedState");
    long lastOut = target.integer(LAST_OUT, 0);
    long lastIn = target.integer(LAST_IN, 0);
    if (most.alarm == AlarmKind.HIGH) {
      return most.units > present
          && !suspended.flag("DynamicScalingOutSuspended", false)
          && (now - lastOut >= most.policy.cooldownSeconds(true)
              || most.units > target.integer(LAST_OUT_UNITS, 0));
    }
    return most.units < present
        && wishes.size() == policies
        && wishes.stream().allMatch(wish -> wish.alarm == AlarmKind.LOW)
        && most.policy.mayScaleIn()
        && !suspended.flag("DynamicScalingInSuspended", false)
        && (lastIn < lastOut || now - lastIn >= most.policy.cooldownSeconds(false));
  }

  /** The units that a policy wants; null if it is content. */
  private @Nullable Wish wish(ScalingPolicy policy, Parameters target, SeriesReader reader) {
    var high = alarms.find(policy.alarmName(AlarmKind.HIGH));
    var low = alarms.find(policy.alarmName(AlarmKind.LOW));
    boolean isHigh = high != null && high.state() == State.ALARM;
    boolean isLow = low != null && low.state() == State.ALARM;
    if (high == null || !(isHigh || isLow)) {
      return null;
    }
    Series series = Objects.requireNonNull(Series.of(high.parameters()));
    long end = reader.now() / MINUTE * MINUTE;
    NavigableMap<Long, MetricPoint> latest = reader.read(series, end - MINUTE, end, MINUTE);
    double used = latest.isEmpty() ? 0 : latest.firstEntry().getValue().sum() / MINUTE;
    AlarmKind alarm = isHigh ? AlarmKind.HIGH : AlarmKind.LOW;
    return new Wish(policy, alarm, within((long) Math.ceil(used / policy.target()), target));
  }
}
