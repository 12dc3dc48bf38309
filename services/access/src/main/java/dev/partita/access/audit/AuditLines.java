package dev.partita.access.audit;

import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Formats records as lines of JSON in printable ASCII, which are safe to show in a terminal. */
final class AuditLines {
  static final int TEXT_LENGTH_MAX = 512;

  /** As many as one transaction can name. */
  static final int RESOURCES_MAX = 100;

  private AuditLines() {}

  /** A copy of bounded size. */
  static AuditRecord shortened(AuditRecord record) {
    return new AuditRecord(
        cutNullable(record.principal()),
        cutNullable(record.accessKeyId()),
        cut(record.action()),
        record.resources().stream().limit(RESOURCES_MAX).map(AuditLines::cut).toList(),
        cutNullable(record.source()),
        record.secure(),
        record.decision(),
        cutNullable(record.reason()),
        cutNullable(record.requestId()));
  }

  /** An estimate of the heap that a record holds. */
  static int bytes(AuditRecord record) {
    int length =
        length(record.principal())
            + length(record.accessKeyId())
            + length(record.action())
            + length(record.source())
            + length(record.reason())
            + length(record.requestId());
    for (String resource : record.resources()) {
      length += length(resource);
    }
    return 2 * length + 64 * (6 + record.resources().size());
  }

  private static int length(@Nullable String text) {
    return text == null ? 0 : text.length();
  }

  private static @Nullable String cutNullable(@Nullable String text) {
    return text == null ? null : cut(text);
  }

  private static String cut(String text) {
    return text.length() <= TEXT_LENGTH_MAX ? text : text.substring(0, TEXT_LENGTH_MAX) + "...";
  }

  static void append(StringBuilder line, long millis, AuditRecord record) {
    line.append("{\"time\":\"").append(Instant.ofEpochMilli(millis)).append('"');
    member(
        line,
        "decision",
        switch (record.decision()) {
          case ALLOWED -> "allowed";
          case DENIED -> "denied";
          case WOULD_DENY -> "would-deny";
          case APPLIED -> "applied";
        });
    member(line, "principal", record.principal());
    member(line, "accessKeyId", record.accessKeyId());
    member(line, "action", record.action());
    line.append(",\"resources\":[");
    List<String> resources = record.resources();
    for (int i = 0; i < resources.size(); i++) {
      quote(line.append(i == 0 ? "" : ","), resources.get(i));
    }
    line.append(']');
    member(line, "source", record.source());
    line.append(",\"tls\":").append(record.secure());
    member(line, "reason", record.reason());
    member(line, "requestId", record.requestId());
    line.append("}\n");
  }

  /** Appends the line that marks a gap. */
  static void appendGap(StringBuilder line, long millis, long dropped) {
    line.append("{\"time\":\"").append(Instant.ofEpochMilli(millis));
    line.append("\",\"dropped\":").append(dropped).append("}\n");
  }

  private static void member(StringBuilder line, String name, @Nullable String value) {
    if (value != null) {
      quote(line.append(",\"").append(name).append("\":"), value);
    }
  }

  private static void quote(StringBuilder line, String text) {
    line.append('"');
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      if (character == '"' || character == '\\') {
        line.append('\\').append(character);
      } else if (character < ' ' || character > '~') {
        line.append("\\u").append(HexFormat.of().toHexDigits(character));
      } else {
        line.append(character);
      }
    }
    line.append('"');
  }
}
