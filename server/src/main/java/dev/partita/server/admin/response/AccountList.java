package dev.partita.server.admin.response;

import dev.partita.json.JsonRecord;
import java.util.List;

/** {@code GET /_partita/accounts}. */
public record AccountList(
    String defaultAccount,
    List<String> accounts,
    long accountsMax,
    long dataBytes,
    long dataBytesMax)
    implements JsonRecord {
  /** The account that a command has forked, reset or dropped. */
  public record Changed(String account) implements JsonRecord {}
}
