package dev.partita.protocol.binding;

import dev.partita.model.api.ApiException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The table names of one request. An ARN is allowed wherever a table name is. It means the table of
 * that name, whatever its region and account. The response names the table as the request did.
 *
 * <p>Source: AWS API reference, ConsumedCapacity, TableName: "If you had specified the Amazon
 * Resource Name (ARN) of a table in the input, you'll see the table ARN in the response."
 */
public final class TableNames {
  private static final String ARN = "arn:";
  private static final String TABLE = "table/";
  private static final int ARN_PARTS = 6;

  private @Nullable Map<String, String> sent;
  private @Nullable List<String> arns;
  private boolean hasPlainName;

  /**
   * The name of the table for a name or an ARN.
   *
   * @throws ApiException a ValidationException if {@code text} is the ARN of something else
   */
  public String resolve(String text) {
    String name = nameOf(text);
    if (text.startsWith(ARN)) {
      if (sent == null) {
        sent = new HashMap<>();
      }
      sent.put(name, text);
      if (arns == null) {
        arns = new ArrayList<>();
      }
      arns.add(text);
    } else {
      hasPlainName = true;
    }
    return name;
  }

  /** Every ARN that was resolved, also if several name the same table. */
  public List<String> arns() {
    return arns == null ? List.of() : arns;
  }

  /** Whether a name was resolved that was not an ARN. */
  public boolean hasPlainName() {
    return hasPlainName;
  }

  /** Like {@link #resolve}, for requests whose response does not repeat the name. */
  static String nameOf(String text) {
    if (!text.startsWith(ARN)) {
      return text;
    }
    String[] parts = text.split(":", ARN_PARTS);
    if (parts.length < ARN_PARTS
        || !parts[2].equals("dynamodb")
        || !parts[5].startsWith(TABLE)
        || !isName(parts[5].substring(TABLE.length()))) {
      throw ApiException.validation(
          "Invalid TableArn: Invalid ResourceArn provided as input " + text);
    }
    return parts[5].substring(TABLE.length());
  }

  /** The name or ARN that the request used for the table {@code name}. */
  public String asSent(String name) {
    return sent == null ? name : sent.getOrDefault(name, name);
  }

  private static boolean isName(String text) {
    for (int index = 0; index < text.length(); index++) {
      char letter = text.charAt(index);
      if (letter >= 0x80 || (!Character.isLetterOrDigit(letter) && "_.-".indexOf(letter) < 0)) {
        return false;
      }
    }
    return text.length() >= 3 && text.length() <= 255;
  }
}
