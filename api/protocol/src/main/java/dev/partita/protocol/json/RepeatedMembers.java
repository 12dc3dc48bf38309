package dev.partita.protocol.json;

import dev.partita.base.Bytes;
import dev.partita.model.ErrorTexts;
import dev.partita.model.SetMembers;
import dev.partita.protocol.shape.ValueLayer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * The error for a set with a duplicate element. AWS's newer checks add elements to a sorted set
 * until they find a duplicate, and print that set, the duplicate, and the elements not yet read.
 *
 * <p>Source: paritysuite/dynamodb-conformance, error-messages/valueLayers, captured on AWS in 2026.
 */
final class RepeatedMembers {
  private static final String INVALID = ErrorTexts.INVALID_VALUES;

  private RepeatedMembers() {}

  static String ofStrings(List<String> sent, ValueLayer layer) {
    String printed =
        switch (layer) {
          case OLDER -> printed(sent, ", ", member -> member);
          case CURRENT ->
              printed(asRead(sent, SetMembers::ofStrings), ", ", RepeatedMembers::quoted);
        };
    return INVALID + "Input collection " + printed + " contains duplicates.";
  }

  static String ofNumbers(ValueLayer layer) {
    return switch (layer) {
      case OLDER -> "Input collection contains duplicates";
      case CURRENT -> INVALID + "Input collection contains duplicates.";
    };
  }

  static String ofBinaries(List<Bytes> sent, ValueLayer layer) {
    String printed =
        switch (layer) {
          case OLDER -> printed(sent, ", ", RepeatedMembers::base64);
          case CURRENT ->
              printed(asRead(sent, SetMembers::ofBinaries), ",", member -> quoted(base64(member)));
        };
    return INVALID + "Input collection " + printed + "of type BS contains duplicates.";
  }

  private static <T> List<T> asRead(List<T> sent, Function<List<T>, Set<T>> sorted) {
    Set<T> seen = new HashSet<>();
    int read = 0;
    while (seen.add(sent.get(read))) {
      read++;
    }
    List<T> members = new ArrayList<>(sorted.apply(sent.subList(0, read)));
    members.addAll(sent.subList(read, sent.size()));
    return members;
  }

  /** The elements in brackets, truncated to the length of a message. */
  private static <T> String printed(
      List<T> members, String separator, Function<T, String> printer) {
    StringBuilder text = new StringBuilder("[");
    String before = "";
    for (T member : members) {
      if (text.length() > AttributeProblems.MESSAGE_LENGTH_MAX) {
        break;
      }
      text.append(before).append(printer.apply(member));
      before = separator;
    }
    return text.append(']').toString();
  }

  private static String quoted(String member) {
    return '"' + member + '"';
  }

  private static String base64(Bytes bytes) {
    return Base64.getEncoder().encodeToString(bytes.array());
  }
}
