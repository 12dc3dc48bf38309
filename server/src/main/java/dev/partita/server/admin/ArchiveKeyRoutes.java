package dev.partita.server.admin;

import dev.partita.backup.BackupHost;
import dev.partita.backup.encryption.Rotation;
import dev.partita.backup.store.ObjectStoreException;
import dev.partita.server.admin.response.BackupResponses.KeyReset;
import dev.partita.server.admin.response.BackupResponses.KeyRotation;
import java.io.IOException;
import java.util.Map;

/** The admin routes that change the key of the archives. Any node can run them. */
record ArchiveKeyRoutes(BackupHost host, BlockingCommands blocking) {
  void addTo(Map<String, AdminCommand> commands) {
    commands.put(
        "backup/rotate-key", blocking.of("POST", given -> rotate(given.text("Key")), "Key"));
    commands.put("backup/reset-key", blocking.of("POST", _ -> reset()));
  }

  private KeyRotation rotate(String key) throws IOException, AdminException {
    host.service().stores().require();
    try {
      Rotation done = host.service().encryption().rotate(key);
      return new KeyRotation(done.key(), done.unreadable(), done.others(), done.own());
    } catch (ObjectStoreException rejected) {
      throw AdminException.badRequest(String.valueOf(rejected.getMessage()));
    }
  }

  private KeyReset reset() throws IOException {
    host.service()
        .encryption()
        .reset(host.service().archives(), host.service().databases().ownId());
    return new KeyReset();
  }
}
