package dev.partita.protocol.binding;

import dev.partita.base.arn.Arn;
import dev.partita.base.arn.ResourcePath;
import dev.partita.model.api.ApiException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The table names of one request. An ARN is allowed wherever a table name is. The server checks its
 * region and account in {@link #arns}. The response names the table as the request did.
 *
 * <p>Source: AWS API reference, ConsumedCapacity, TableName: "If you had specified the Amazon
 * Resource Name (ARN) of a table in the input, you'll see the table ARN in the response."
 */
public final class TableNames {
  private static final int NAME_LENGTH_MIN = 3;
  private static final int NAME_LENGTH_MAX = 255;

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
    if (text.startsWith(Arn.PREFIX)) {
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
    if (!text.startsWith(Arn.PREFIX)) {
      return text;
    }
    ResourcePath path = ResourcePath.ofArn(text);
    String name = path != null && path.isTable() ? path.table() : null;
    if (name == null || name.length() < NAME_LENGTH_MIN || name.length() > NAME_LENGTH_MAX) {
      throw ApiException.validation(
          "Invalid TableArn: Invalid ResourceArn provided as input " + text);
    }
    return name;
  }

  /** The name or ARN that the request used for the table {@code name}. */
  public String asSent(String name) {
    return sent == null ? name : sent.getOrDefault(name, name);
  }
}
