package dev.partita.protocol.json;

import dev.partita.base.Bytes;
import dev.partita.model.ErrorTexts;
import dev.partita.protocol.shape.ValueLayer;
import java.util.List;

/** The rules of attribute values and AWS's messages for them, for requests and for files. */
public final class ValueRules {
  public static final String EMPTY =
      "Supplied AttributeValue is empty, must contain exactly one of the supported datatypes";
  static final String NULL = "The supplied Item contains a null AttributeValue";
  public static final String SEVERAL =
      "Supplied AttributeValue has more than one datatypes set, must contain exactly one of the"
          + " supported datatypes";
  public static final String TOO_DEEP =
      "Nesting Levels have exceeded supported limits: Attributes in the item have nested levels"
          + " beyond supported limit";
  public static final String FALSE_NULL =
      ErrorTexts.INVALID_VALUES + "Null attribute value types must have the value of true";
  public static final String EMPTY_STRING_SET =
      ErrorTexts.INVALID_VALUES + "An string set  may not be empty";
  public static final String EMPTY_NUMBER_SET =
      ErrorTexts.INVALID_VALUES + "An number set  may not be empty";
  public static final String EMPTY_BINARY_SET =
      ErrorTexts.INVALID_VALUES + "Binary sets should not be empty";

  private ValueRules() {}

  public static String duplicateStrings(List<String> members) {
    return RepeatedMembers.ofStrings(members, ValueLayer.CURRENT);
  }

  public static String duplicateNumbers() {
    return RepeatedMembers.ofNumbers(ValueLayer.CURRENT);
  }

  public static String duplicateBinaries(List<Bytes> members) {
    return RepeatedMembers.ofBinaries(members, ValueLayer.CURRENT);
  }

  /** Whether UTF-8 can express the text: it has no unpaired surrogate. */
  public static boolean isUnicode(String text) {
    return Utf8Body.isPaired(text);
  }
}
