package dev.partita.server;

import dev.partita.access.identity.AuthMode;
import dev.partita.server.setting.Settings;
import java.util.ArrayList;
import java.util.List;

/** The settings that a server with accounts cannot honour. */
final class AccountConflicts {
  private static final String NO_SIGNATURES = "access keys select accounts and are not verified";

  private AccountConflicts() {}

  /** One error for each conflict; empty without {@code --accounts}. */
  static List<String> of(NodeConfiguration node) {
    List<String> errors = new ArrayList<>();
    if (!node.get(Settings.ACCOUNTS)) {
      return DynamoDbLocal.separatesKeys(node)
          ? List.of("dynamodb-local needs accounts or shared-db")
          : errors;
    }
    AuthMode mode = node.access().mode();
    String inOneProcess = "accounts exist only in the memory of one process";
    refuse(errors, node.cluster() != null, "a cluster", inOneProcess);
    refuse(errors, node.dataDirectory() != null, "data", inOneProcess);
    refuse(errors, mode != null && mode != AuthMode.OPEN, "auth other than open", NO_SIGNATURES);
    refuse(errors, node.access().keyFile() != null, "auth-key-file", NO_SIGNATURES);
    refuse(errors, node.audit() != null, "audit-log", NO_SIGNATURES);
    refuse(errors, node.regions() != null, "regions and links", "an account has one region");
    refuse(errors, node.dax() != null, "dax", "its cache would be shared by all accounts");
    String cause =
        DynamoDbLocal.separatesKeys(node) ? "dynamodb-local without shared-db" : "accounts";
    errors.replaceAll(conflict -> cause + " excludes " + conflict);
    return errors;
  }

  private static void refuse(List<String> errors, boolean isSet, String setting, String reason) {
    if (isSet) {
      errors.add(setting + ": " + reason);
    }
  }
}
