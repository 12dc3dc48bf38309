package dev.partita.backup.transfer.imports;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reduces the error of a record to what the server's log may contain. The errors of AWS and of the
 * parsers quote their input, so only text that is known to have no item value passes.
 */
final class LoggedReason {
  private static final String UNKNOWN = "Invalid syntax or value";
  private static final String REMAINDER = ". Remainder of the file will not be processed.";

  /** The line or the column, and AWS's introduction. */
  private static final Pattern PREFIX =
      Pattern.compile(
          "(Line \\d+: |Column [^:]*: )?"
              + "(One or more parameter values (were invalid[:.]|are not valid\\.) )?");

  /** The starts of reasons. Their groups are logged, or without groups the whole match. */
  private static final List<Pattern> REASONS =
      Stream.of(
              // These have only names, types and sizes.
              "(?:Missing the key|Type mismatch for|Size of hashkey|Aggregated size of) .*",
              "(?:The AttributeValue for a key|A value specified for a secondary index) .*",
              "(?:Invalid (?:type|size) for parameter |Attribute '.*' type mismatch).*",
              "(?:Item size has|Nesting Levels|Supplied AttributeValue|Null attribute value) .*",
              "(?:Number overflow|Number underflow|Attempting to store more|A number has more).*",
              "(?:An string set|An number set|Binary sets should|Attribute name is too) .*",
              "(?:The row has|The row after line|A record is longer|A name or value,) .*",
              "(?:Unsupported Ion type|Expected Ion type|Binary Ion|Ion symbol tables) .*",
              "(?:Empty attribute name|A string contains an unpaired|a vector is a list).*",
              "Invalid [\\w-]+ at byte \\d+|Expected text, but found \\w+ data",
              // These continue with input.
              "The parameter cannot be converted to a numeric value",
              "(Input collection ).*(contains duplicates)",
              "(Invalid value for parameter .*?\\]), Value: \\S+( is outside valid range.*)",
              "The header has none of the key columns .*?; check the delimiter and first row",
              "Expected (?:'Item' top level container|an object|an array|a string|a typed value)",
              "Duplicate (?:column|field)|Unknown (?:attribute type|Ion annotation)",
              "Illegal base64 character|The S3 object could not be decompressed")
          .map(regex -> Pattern.compile(regex, Pattern.DOTALL))
          .toList();

  private LoggedReason() {}

  static String of(String message) {
    boolean endsFile = message.endsWith(REMAINDER);
    String error = endsFile ? message.substring(0, message.lastIndexOf(REMAINDER)) : message;
    Matcher prefix = PREFIX.matcher(error);
    int start = prefix.lookingAt() ? prefix.end() : 0;
    return error.substring(0, start) + reason(error.substring(start)) + (endsFile ? REMAINDER : "");
  }

  private static String reason(String text) {
    for (Pattern pattern : REASONS) {
      Matcher match = pattern.matcher(text);
      if (match.lookingAt()) {
        return match.groupCount() == 0 ? match.group() : match.group(1) + match.group(2);
      }
    }
    return UNKNOWN;
  }
}
