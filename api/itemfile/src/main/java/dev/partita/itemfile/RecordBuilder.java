package dev.partita.itemfile;

import dev.partita.base.Bytes;
import dev.partita.model.AttributeValue;
import dev.partita.model.DecimalNumber;
import dev.partita.model.Item;
import dev.partita.model.ItemSizes;
import dev.partita.model.SetMembers;
import dev.partita.protocol.json.AttributeNames;
import dev.partita.protocol.json.ValueRules;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds one record and applies PutItem's rules to it. After the first violation, collections stop
 * growing, so the parser can reach the end of an oversized record in bounded memory.
 */
final class RecordBuilder {
  static final String ITEM = "Item";
  static final String CONDITION = "ConditionExpression";
  static final String NAMES = "ExpressionAttributeNames";
  static final String VALUES = "ExpressionAttributeValues";

  private static final List<String> FIELDS = List.of(ITEM, CONDITION, NAMES, VALUES);
  private static final String TOO_LARGE = "Item size has exceeded the maximum allowed size";

  @Nullable Map<String, AttributeValue> item;
  @Nullable String condition;
  @Nullable Map<String, String> names;
  @Nullable Map<String, AttributeValue> values;

  private @Nullable String problem;
  private String field = ITEM;
  private int fieldsSeen;

  /** A lower bound of the size of the current field. */
  private int size;

  /** Begins a top-level field. */
  void enter(String name, boolean conditions) throws MalformedFileException {
    int index = FIELDS.indexOf(name);
    if (index < 0 || (index > 0 && !conditions)) {
      throw new MalformedFileException(
          "Expected 'Item' top level container, but found '" + name + "'");
    }
    if ((fieldsSeen & (1 << index)) != 0) {
      throw new MalformedFileException("Duplicate field '" + name + "'");
    }
    fieldsSeen |= 1 << index;
    field = name;
    size = 0;
  }

  /** Records a violation and returns a substitute for the invalid value. */
  AttributeValue reject(String message) {
    if (problem == null) {
      problem = MalformedFileException.abbreviate(message);
    }
    return AttributeValue.NullValue.NULL;
  }

  private void count(int bytes) {
    size += bytes;
    if (size > ItemSizes.ITEM_SIZE_MAX && problem == null) {
      reject(field.equals(ITEM) ? TOO_LARGE : field + " exceeds 400 KB");
    }
  }

  String text(String text) throws MalformedFileException {
    if (!ValueRules.isUnicode(text)) {
      throw new MalformedFileException("A string contains an unpaired surrogate");
    }
    count(text.length());
    return text;
  }

  DecimalNumber number(String text) {
    count(1);
    return DecimalNumber.parse(text);
  }

  Bytes binary(byte[] content) {
    count(content.length);
    return Bytes.wrap(content);
  }

  <T> void put(Map<String, T> map, String name, T value) throws MalformedFileException {
    String invalid = AttributeNames.problem(text(name));
    if (!invalid.isEmpty()) {
      reject(invalid);
    }
    if (problem == null) {
      map.put(name, value);
    }
  }

  void addElement(List<AttributeValue> list, AttributeValue value) {
    count(1);
    if (problem == null) {
      list.add(value);
    }
  }

  <T> void addMember(List<T> members, T member) {
    // Empty members have no size, so their number needs a limit of its own.
    if (members.size() > ItemSizes.ITEM_SIZE_MAX / 2 + 256) {
      count(Math.max(0, ItemSizes.ITEM_SIZE_MAX + 1 - size));
    }
    if (problem == null) {
      members.add(member);
    }
  }

  AttributeValue map(Map<String, AttributeValue> entries) {
    count(3 + entries.size());
    return new AttributeValue.MapValue(entries);
  }

  AttributeValue list(List<AttributeValue> elements) {
    count(3);
    return new AttributeValue.ListValue(elements);
  }

  AttributeValue stringSet(List<String> members) {
    if (problem != null || members.isEmpty()) {
      return reject(ValueRules.EMPTY_STRING_SET);
    }
    Set<String> set = SetMembers.ofStrings(members);
    return set.size() == members.size()
        ? new AttributeValue.StringSetValue(set)
        : reject(ValueRules.duplicateStrings(members));
  }

  AttributeValue numberSet(List<DecimalNumber> members) {
    if (problem != null || members.isEmpty()) {
      return reject(ValueRules.EMPTY_NUMBER_SET);
    }
    Set<DecimalNumber> set = SetMembers.ofNumbers(members);
    return set.size() == members.size()
        ? new AttributeValue.NumberSetValue(set)
        : reject(ValueRules.duplicateNumbers());
  }

  AttributeValue binarySet(List<Bytes> members) {
    if (problem != null || members.isEmpty()) {
      return reject(ValueRules.EMPTY_BINARY_SET);
    }
    Set<Bytes> set = SetMembers.ofBinaries(members);
    return set.size() == members.size()
        ? new AttributeValue.BinarySetValue(set)
        : reject(ValueRules.duplicateBinaries(members));
  }

  FileRecord build() throws MalformedFileException {
    if (item == null) {
      throw new MalformedFileException("Expected 'Item' top level container");
    }
    if (problem != null) {
      return new FileRecord.Invalid(problem);
    }
    Item built = Item.of(item);
    return built.size() > ItemSizes.ITEM_SIZE_MAX
        ? new FileRecord.Invalid(TOO_LARGE)
        : new FileRecord.Put(built, condition, names, values);
  }
}
