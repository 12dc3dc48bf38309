package dev.partita.monitoring.history;

import dev.partita.monitoring.metric.TablePoints;
import java.util.Map;

/**
 * What a node has counted in a minute, or in a part of one if time was moved.
 *
 * @param key of the records in which it is kept, or will be: whoever finds them there must not
 *     count it again
 * @param second with which the minute begins, since 1970
 * @param points by the name of the table
 */
public record CountedMinute(String key, long second, Map<String, TablePoints> points) {}
