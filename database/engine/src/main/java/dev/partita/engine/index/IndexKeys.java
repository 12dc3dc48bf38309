package dev.partita.engine.index;

import dev.partita.base.Bytes;
import dev.partita.model.AttributeType;
import dev.partita.model.AttributeValue;
import dev.partita.model.ErrorTexts;
import dev.partita.model.Item;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeyEncoding;
import dev.partita.model.api.ApiException;
import dev.partita.model.expression.Update;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks the key attributes of the table's indexes in an item that is written: each is missing or a
 * value of the index's type, not empty and not too long. If several indexes reject the item, the
 * error is that of the first by name.
 *
 * <p>An update is checked three times, as on AWS: for wrong types that the request alone shows,
 * before anything else; for empty values in the request, before its condition; and for the updated
 * item.
 *
 * <p>Source: answers of AWS, October 2026; for an update to a value that is too long, AWS's API
 * reference, "TransactWriteItems".
 */
public final class IndexKeys {
  private static final String INVALID = ErrorTexts.INVALID_VALUES;
  private static final String UPDATED =
      "The update expression attempted to update the secondary index key ";

  private IndexKeys() {}

  /** Checks an item that is to be put. */
  public static void check(List<IndexDefinition> indexes, Item item) {
    refuse(first(indexes, index -> problem(index, item)));
    refuse(first(indexes, index -> VectorValues.problem(index, Item.EMPTY, item)));
  }

  /** Checks what an update alone shows: key attributes are scalars and of their types. */
  public static void check(List<IndexDefinition> indexes, Update update) {
    refuse(first(indexes, index -> typeProblem(index, update)));
  }

  /** Why an update is invalid for any item: it sets an empty value. Null if it does not. */
  public static @Nullable String emptyLiteral(List<IndexDefinition> indexes, Update update) {
    return first(
        indexes,
        index -> {
          for (KeyAttribute attribute : index.key().attributes()) {
            Update.Foreseen foreseen = update.foreseen(attribute.name());
            String empty = foreseen == null ? null : emptyKind(foreseen.literal());
            if (empty != null) {
              return updatedToEmpty(empty);
            }
          }
          return null;
        });
  }

  /**
   * Why an item cannot be updated to {@code after}; null if it can. Unchanged attributes are not
   * checked: an item may be older than the index.
   */
  public static @Nullable String updateProblem(
      List<IndexDefinition> indexes, Item before, Item after) {
    String problem = first(indexes, index -> updateProblem(index, before, after));
    return problem == null
        ? first(indexes, index -> VectorValues.problem(index, before, after))
        : problem;
  }

  private static void refuse(@Nullable String problem) {
    if (problem != null) {
      throw ApiException.validation(problem);
    }
  }

  /** The error of {@code rule} for the first index by name that has one; null if none has. */
  private static @Nullable String first(
      List<IndexDefinition> indexes, Function<IndexDefinition, @Nullable String> rule) {
    List<IndexDefinition> refusing = new ArrayList<>(0);
    for (IndexDefinition index : indexes) {
      if (rule.apply(index) != null) {
        refusing.add(index);
      }
    }
    return refusing.isEmpty()
        ? null
        : rule.apply(Collections.min(refusing, Comparator.comparing(IndexDefinition::name)));
  }

  private static @Nullable String typeProblem(IndexDefinition index, Update update) {
    for (KeyAttribute attribute : index.key().attributes()) {
      if (update.reachesInto(attribute.name())) {
        return "Key attributes must be scalars; list random access '[]' and map lookup '.' are not"
            + " allowed: IndexKey: "
            + attribute.name();
      }
      Update.Foreseen foreseen = update.foreseen(attribute.name());
      if (foreseen != null && foreseen.type() != attribute.type()) {
        return typeMismatch(index, attribute, foreseen.type());
      }
    }
    return null;
  }

  private static @Nullable String problem(IndexDefinition index, Item item) {
    for (KeyAttribute attribute : index.key().attributes()) {
      AttributeValue value = item.get(attribute.name());
      if (value != null && value.type() != attribute.type()) {
        return typeMismatch(index, attribute, value.type());
      }
      String empty = emptyKind(value);
      if (empty != null) {
        return "One or more parameter values are not valid. A value specified for a secondary index"
            + " key is not supported. The AttributeValue for a key attribute cannot contain an"
            + " empty "
            + empty
            + " value. IndexName: "
            + index.name()
            + ", IndexKey: "
            + attribute.name();
      }
    }
    return sizeProblem(index, item);
  }

  private static @Nullable String updateProblem(IndexDefinition index, Item before, Item after) {
    boolean changed = false;
    for (KeyAttribute attribute : index.key().attributes()) {
      AttributeValue value = after.get(attribute.name());
      if (value == null || value.equals(before.get(attribute.name()))) {
        continue;
      }
      changed = true;
      if (value.type() != attribute.type()) {
        return UPDATED + "to unsupported type";
      }
      String empty = emptyKind(value);
      if (empty != null) {
        return updatedToEmpty(empty);
      }
    }
    return changed && sizeProblem(index, after) != null
        ? UPDATED + "beyond allowed size limits"
        : null;
  }

  private static String typeMismatch(
      IndexDefinition index, KeyAttribute attribute, AttributeType actual) {
    if (index.vector() != null) {
      return VectorValues.typeMismatch(index, attribute.name(), attribute.type(), actual);
    }
    return INVALID
        + "Type mismatch for Index Key "
        + attribute.name()
        + " Expected: "
        + attribute.type()
        + " Actual: "
        + actual
        + " IndexName: "
        + index.name();
  }

  private static String updatedToEmpty(String kind) {
    return "One or more parameter values are not valid. The update expression attempted to update a"
        + " secondary index key to a value that is not supported. The AttributeValue for a key"
        + " attribute cannot contain an empty "
        + kind
        + " value.";
  }

  /** What kind of value is empty; null if it is not. */
  private static @Nullable String emptyKind(@Nullable AttributeValue value) {
    return switch (value) {
      case AttributeValue.StringValue(String text) when text.isEmpty() -> "string";
      case AttributeValue.BinaryValue(Bytes content) when content.size() == 0 -> "binary";
      case null -> null;
      case AttributeValue _ -> null;
    };
  }

  private static @Nullable String sizeProblem(IndexDefinition index, Item item) {
    int longest = 0;
    int partitionKeys = 0;
    for (KeyAttribute attribute : index.key().partitionKeys()) {
      int bytes = bytes(attribute, item);
      longest = Math.max(longest, bytes);
      partitionKeys += bytes;
    }
    if (longest > RowKeys.PARTITION_KEY_BYTES_MAX) {
      return INVALID + "Size of hashkey has exceeded the maximum size limit of2048 bytes";
    }
    if (partitionKeys > RowKeys.PARTITION_KEY_BYTES_MAX) {
      return INVALID + "Aggregated size of all hash keys has exceeded the size limit of 2048 bytes";
    }
    int sortKeys = 0;
    for (KeyAttribute attribute : index.key().sortKeys()) {
      sortKeys += bytes(attribute, item);
    }
    return sortKeys > RowKeys.SORT_KEY_BYTES_MAX
        ? INVALID + "Aggregated size of all range keys has exceeded the size limit of 1024 bytes"
        : null;
  }

  private static int bytes(KeyAttribute attribute, Item item) {
    AttributeValue value = item.get(attribute.name());
    return value == null || value.type() != attribute.type() ? 0 : KeyEncoding.encode(value).length;
  }
}
