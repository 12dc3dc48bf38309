package dev.partita.model;

import dev.partita.base.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Creates the elements of set values, in the order in which AWS returns them: strings and binaries
 * by their bytes, numbers by value. The sets are immutable and contain no duplicates.
 *
 * <p>Source: paritysuite/dynamodb-conformance, verified on AWS in November 2026.
 */
public final class SetMembers {
  private SetMembers() {}

  /** A set of strings, ordered by their UTF-8 bytes. */
  public static Set<String> ofStrings(Collection<String> members) {
    return of(members, Utf8::compare);
  }

  /** A set of numbers in numeric order. */
  public static Set<DecimalNumber> ofNumbers(Collection<DecimalNumber> members) {
    return of(members, Comparator.naturalOrder());
  }

  /** A set of byte strings, ordered as unsigned bytes. */
  public static Set<Bytes> ofBinaries(Collection<Bytes> members) {
    return of(members, Comparator.naturalOrder());
  }

  private static <T> Set<T> of(Collection<T> members, Comparator<? super T> order) {
    if (members.size() == 1) {
      return Collections.singleton(members.iterator().next());
    }
    Collection<T> ordered = members;
    if (!isOrdered(members, order)) {
      List<T> sorted = new ArrayList<>(members);
      sorted.sort(order);
      ordered = sorted;
    }
    Set<T> set = LinkedHashSet.newLinkedHashSet(ordered.size());
    set.addAll(ordered);
    return Collections.unmodifiableSet(set);
  }

  /** Most sets arrive as clients once received them, so they are already sorted. */
  private static <T> boolean isOrdered(Collection<T> members, Comparator<? super T> order) {
    T before = null;
    for (T member : members) {
      if (before != null && order.compare(before, member) > 0) {
        return false;
      }
      before = member;
    }
    return true;
  }
}
