package dev.partita.server.admin;

import dev.partita.backup.BackupHost;
import dev.partita.backup.encryption.Rotation;
import dev.partita.backup.store.ObjectStoreException;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** The admin routes that change the key of the archives. Any node can run them. */
record ArchiveKeyRoutes(BackupHost host, BlockingCommands blocking) {
  void addTo(Map<String, AdminCommand> commands) {
    commands.put(
        "backup/rotate-key", blocking.of("POST", given -> rotate(given.text("Key")), "Key"));
    commands.put("backup/reset-key", blocking.of("POST", _ -> reset()));
  }

  private Map<String, ?> rotate(String key) throws IOException, AdminException {
    host.service().stores().require();
    try {
      Rotation done = host.service().encryption().rotate(key);
      return new TreeMap<>(
          Map.of(
              "Key",
              done.key(),
              "OwnDataKeys",
              done.own(),
              "OtherDataKeys",
              done.others(),
              "Notes",
              done.unreadable()));
    } catch (ObjectStoreException rejected) {
      throw AdminException.badRequest(String.valueOf(rejected.getMessage()));
    }
  }

  private Map<String, ?> reset() throws IOException {
    host.service()
        .encryption()
        .reset(host.service().archives(), host.service().databases().ownId());
    return Map.of();
  }
}
