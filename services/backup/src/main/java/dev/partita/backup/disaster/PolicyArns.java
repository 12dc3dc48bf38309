package dev.partita.backup.disaster;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import dev.partita.json.Nulls;
import dev.partita.json.TreeReader;
import dev.partita.json.TreeWriter;
import dev.partita.model.api.ApiException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Moves a resource policy to a table or stream with another ARN. Left as it is, a Deny would no
 * longer match, and the restored table would be open.
 */
final class PolicyArns {
  private static final JsonFactory JSON = new JsonFactory();

  /** Numbers in conditions keep their digits. */
  private static final TreeReader READER =
      new TreeReader(Nulls.KEEP) {
        @Override
        protected Object number(JsonParser parser) throws IOException {
          return new Digits(parser.getText());
        }
      };

  private static final TreeWriter WRITER =
      new TreeWriter(JSON, Nulls.KEEP, TreeWriter.Layout.COMPACT) {
        @Override
        protected void write(JsonGenerator out, @Nullable Object value) throws IOException {
          if (value instanceof Digits(String text)) {
            out.writeNumber(text);
          } else {
            super.write(out, value);
          }
        }
      };

  private static final int PARTS = 6;
  private static final int REGION = 3;
  private static final int ACCOUNT = 4;
  private static final int PATH = 5;
  private static final String STREAM = "/stream/";

  private final String[] from;
  private final String[] to;

  private record Digits(String text) {}

  private PolicyArns(String fromArn, String toArn) {
    this.from = fromArn.split(":", PARTS);
    this.to = toArn.split(":", PARTS);
  }

  /**
   * The document with {@code toArn} in place of {@code fromArn}.
   *
   * @throws ApiException if it might not cover the new resource as it covered the old one
   */
  static String move(String document, String fromArn, String toArn) {
    if (fromArn.equals(toArn)) {
      return document;
    }
    PolicyArns arns = new PolicyArns(fromArn, toArn);
    if (!arns.from[ACCOUNT].equals(arns.to[ACCOUNT])) {
      throw refusal(fromArn, "names principals of another account");
    }
    try (JsonParser parser = JSON.createParser(document)) {
      parser.nextToken();
      Map<String, Object> policy = READER.readObject(parser);
      policy.computeIfPresent("Statement", (_, value) -> each(value, arns::moveStatement));
      return WRITER.toText(policy);
    } catch (IOException malformed) {
      throw refusal(fromArn, "is not JSON");
    }
  }

  /** A policy may have a single value in place of a list. */
  private static Object each(Object value, UnaryOperator<Object> change) {
    return value instanceof List<?> list ? list.stream().map(change).toList() : change.apply(value);
  }

  private Object moveStatement(Object statement) {
    if (!(statement instanceof Map<?, ?> members)) {
      return statement;
    }
    Map<Object, Object> moved = new LinkedHashMap<>(members);
    for (String member : List.of("Resource", "NotResource")) {
      moved.computeIfPresent(member, (_, value) -> each(value, arn -> move(String.valueOf(arn))));
    }
    return moved;
  }

  private String move(String pattern) {
    String[] parts = pattern.split(":", PARTS);
    // In a shortened ARN, a wildcard stands for several parts.
    if (parts.length < PARTS
        && !pattern.matches("([a-z-]+:){0,3}(\\*:)*\\*")
        && !pattern.endsWith(":" + from[REGION] + ":*")) {
      throw ambiguous(pattern);
    }
    if (parts.length > REGION) {
      parts[REGION] = movePart(parts[REGION], from[REGION], to[REGION], pattern);
    }
    if (parts.length > PATH) {
      parts[PATH] = movePath(parts[PATH], pattern);
    }
    return String.join(":", parts);
  }

  /** A path is {@code table/NAME}, and for a stream also {@code /stream/LABEL}. */
  private String movePath(String path, String pattern) {
    String[] given = path.split("/", -1);
    String[] old = from[PATH].split("/", -1);
    String[] next = to[PATH].split("/", -1);
    if (!path.equals("*") && !path.startsWith("table/") && isPattern(path)) {
      throw ambiguous(pattern);
    }
    if (given.length > 1) {
      given[1] = movePart(given[1], old[1], next[1], pattern);
    }
    if (from[PATH].contains(STREAM) && path.contains(STREAM) && given.length > 3) {
      given[3] = movePart(given[3], old[3], next[3], pattern);
    }
    return String.join("/", given);
  }

  private String movePart(String given, String old, String next, String pattern) {
    if (given.equals(old) || given.equals(old + "*")) {
      return next + given.substring(old.length());
    }
    if (!old.equals(next) && !given.equals("*") && (isPattern(given) || given.equals(next))) {
      throw ambiguous(pattern);
    }
    return given;
  }

  private static boolean isPattern(String text) {
    return text.contains("*") || text.contains("?") || text.contains("${");
  }

  private ApiException ambiguous(String pattern) {
    return refusal(
        String.join(":", from),
        "has the resource %s, which may not apply to %s in the same way"
            .formatted(pattern, String.join(":", to)));
  }

  private static ApiException refusal(String arn, String reason) {
    return ApiException.validation(
        "The resource policy of %s %s. To restore without the policy, use the AWS API"
            .formatted(arn, reason));
  }
}
