package dev.partita.server;

import dev.partita.access.identity.AuthMode;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ApiRequest;
import dev.partita.model.api.Database;
import dev.partita.model.api.RequestContext;
import dev.partita.protocol.SentMembers;
import dev.partita.protocol.SentRequest;
import dev.partita.server.access.AccessControl;
import dev.partita.server.setting.Settings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Partita does not encrypt its disks. A development server echoes a request for encryption; one
 * that requires signatures refuses it, unless the operator has declared the disks encrypted.
 */
record EncryptionRequests(NodeConfiguration configuration, AccessControl access) {
  private static final List<String> TABLE_MEMBERS =
      List.of("SSESpecification", "SSESpecificationOverride");

  /** Whether an export that names no algorithm may report {@code AES256}, as it does on AWS. */
  boolean reportsDefault() {
    BackupSettings store = configuration.backup();
    if (store.usesS3()) {
      // Amazon S3 encrypts every object, but a compatible store need not.
      return store.objectStore().equals("s3") || access.mode() != AuthMode.REQUIRED;
    }
    return !areRefused();
  }

  /** A database that passes all other requests to {@code next}. */
  Database guard(Database next) {
    return new Database() {
      @Override
      public void execute(ApiRequest request, ApiCallback callback) {
        next.execute(request, callback);
      }

      @Override
      public void execute(RequestContext context, ApiRequest request, ApiCallback callback) {
        SentMembers members = context instanceof SentRequest sent ? sent.members() : null;
        String member = members != null && areRefused() ? find(members) : null;
        if (member == null) {
          next.execute(context, request, callback);
        } else {
          callback.failed(
              ApiException.validation(
                      member
                          + " asks for encryption, but this server does not encrypt data. Omit"
                          + " it, or encrypt the server's disks and start it with"
                          + " --encrypted-disks")
                  .error());
        }
      }
    };
  }

  private boolean areRefused() {
    return access.mode() == AuthMode.REQUIRED && !configuration.get(Settings.ENCRYPTED_DISKS);
  }

  /** The member that asks to encrypt data on this server's disks; null if there is none. */
  private @Nullable String find(SentMembers members) {
    for (String name : TABLE_MEMBERS) {
      SentMembers asked = members.structure(name);
      if (asked != null && asked.flag("Enabled", asked.text("SSEType") != null)) {
        return name;
      }
    }
    if (members.text("KMSMasterKeyId") != null) {
      return "KMSMasterKeyId";
    }
    if (members.text("S3SseAlgorithm") != null && !configuration.backup().usesS3()) {
      return "S3SseAlgorithm";
    }
    for (SentMembers nested : members.nested()) {
      String name = find(nested);
      if (name != null) {
        return name;
      }
    }
    return null;
  }
}
