package dev.partita.monitoring.history;

import dev.partita.engine.system.SystemTable;
import dev.partita.model.api.ApiError;
import dev.partita.monitoring.metric.TablePoints;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What tables did, kept by minutes, later by 5 minutes and by hours. Each node writes its own
 * records, which reads add up.
 */
public final class MetricHistory {
  private static final Logger LOGGER = LoggerFactory.getLogger(MetricHistory.class);

  private final InternalTable records;
  private final String node;
  private final long started;

  /** How many records were written: time may be set back, and a minute pass twice. */
  private final AtomicLong written = new AtomicLong();

  /** The tables with values since the last record of a resolution. */
  private final Map<Resolution, Set<String>> active = new ConcurrentHashMap<>();

  /**
   * A history of which this node writes a part.
   *
   * @param node its name; empty if it is alone
   * @param started when it was started, to tell its records of the same minute apart
   */
  public MetricHistory(InternalTable records, String node, long started) {
    this.records = records;
    this.node = node;
    this.started = started;
  }

  /** Whether something can be kept. */
  boolean isReady() {
    return records.isReady();
  }

  /** The key for what this node counts from now on in a minute; never the same twice. */
  String nextKey(long second) {
    return InternalTable.timeKey(second, node + "/" + started + "-" + written.incrementAndGet());
  }

  /**
   * Keeps the values of a minute.
   *
   * @param end called once, with whether all are kept; otherwise they can be added again
   */
  void add(CountedMinute minute, Consumer<Boolean> end) {
    AtomicInteger missing = new AtomicInteger(minute.points().size());
    AtomicBoolean isKept = new AtomicBoolean(true);
    minute
        .points()
        .forEach((table, points) ->
            put(
                Resolution.MINUTES,
                table,
                minute.key(),
                minute.second(),
                points,
                failure -> {
                  if (failure != null) {
                    isKept.set(false);
                  }
                  if (missing.decrementAndGet() == 0) {
                    added(minute, isKept.get());
                    end.accept(isKept.get());
                  }
                }));
  }

  private void added(CountedMinute minute, boolean isKept) {
    if (isKept) {
      for (Resolution coarse : List.of(Resolution.FIVE_MINUTES, Resolution.HOURS)) {
        active
            .computeIfAbsent(coarse, _ -> ConcurrentHashMap.newKeySet())
            .addAll(minute.points().keySet());
      }
      long ended = minute.second() + Resolution.MINUTES.periodSeconds();
      sumUp(Resolution.MINUTES, Resolution.FIVE_MINUTES, ended);
      sumUp(Resolution.FIVE_MINUTES, Resolution.HOURS, ended);
    }
  }

  private void put(
      Resolution resolution,
      String table,
      String key,
      long second,
      TablePoints points,
      Consumer<@Nullable ApiError> end) {
    records.put(
        resolution.kind(table),
        new SystemTable.Kept(key, points.encode()),
        second + resolution.keptSeconds(),
        end);
  }

  /** Makes one record of what this node has written in a longer period that has ended. */
  private void sumUp(Resolution fine, Resolution coarse, long end) {
    Set<String> tables = active.get(coarse);
    if (end % coarse.periodSeconds() != 0 || tables == null) {
      return;
    }
    long start = end - coarse.periodSeconds();
    for (String table : List.copyOf(tables)) {
      tables.remove(table);
      records
          .read(fine.kind(table), start, end)
          .thenAccept(found -> {
            TablePoints sum = new TablePoints();
            found.stream()
                .filter(kept -> isOwn(kept.key()))
                .forEach(kept -> sum.add(TablePoints.decode(kept.content())));
            put(
                coarse,
                table,
                InternalTable.timeKey(start, node),
                start,
                sum,
                failure -> {
                  if (failure != null) {
                    LOGGER.warn("failed to aggregate metrics: {}", failure.message());
                  }
                });
          })
          .exceptionally(failed -> {
            LOGGER.warn("failed to aggregate metrics: {}", failed.toString());
            return null;
          });
    }
  }

  private boolean isOwn(String key) {
    String writer = key.substring(key.indexOf('/') + 1);
    return writer.equals(node) || writer.startsWith(node + "/");
  }

  /**
   * The values of a table, by the second with which their period begins.
   *
   * @param from seconds since 1970, included
   * @param to seconds since 1970, not included
   * @param now seconds since 1970
   * @param unkept what this node had not kept before the call
   */
  public CompletableFuture<NavigableMap<Long, TablePoints>> read(
      String table, long from, long to, long now, List<CountedMinute> unkept) {
    List<CompletableFuture<List<SystemTable.Kept>>> parts = new ArrayList<>();
    long end = to;
    for (Resolution resolution : Resolution.values()) {
      long begin = Math.max(from, now - resolution.keptSeconds());
      if (begin < end) {
        parts.add(records.read(resolution.kind(table), begin, end));
        end = begin;
      }
    }
    return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
        .thenApply(_ -> {
          NavigableMap<Long, TablePoints> points = new TreeMap<>();
          Set<String> found = new HashSet<>();
          for (CompletableFuture<List<SystemTable.Kept>> part : parts) {
            for (SystemTable.Kept kept : part.join()) {
              found.add(kept.key());
              points
                  .computeIfAbsent(kept.second(), _ -> new TablePoints())
                  .add(TablePoints.decode(kept.content()));
            }
          }
          for (CountedMinute minute : unkept) {
            TablePoints ofTable = minute.points().get(table);
            if (ofTable != null
                && !found.contains(minute.key())
                && minute.second() >= from
                && minute.second() < to) {
              points.computeIfAbsent(minute.second(), _ -> new TablePoints()).add(ofTable);
            }
          }
          return points;
        });
  }
}
