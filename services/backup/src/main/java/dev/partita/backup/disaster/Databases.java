package dev.partita.backup.disaster;

import dev.partita.backup.archive.ArchiveFiles;
import dev.partita.backup.archive.ArchivedTable;
import dev.partita.backup.archive.ChecksumHeader;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archive.ProgressFile;
import dev.partita.backup.archive.TableDetails;
import dev.partita.backup.job.PermanentFailure;
import dev.partita.backup.job.RecordJson;
import dev.partita.backup.job.Records;
import dev.partita.backup.store.ObjectStoreException;
import dev.partita.backup.store.ObjectStores;
import dev.partita.base.RandomSource;
import dev.partita.engine.system.SystemTable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The id of this database, and the records of all in the store. Every method may block. */
public final class Databases {
  private static final String PREFIX = "databases/";
  private static final String ID_KIND = "database";
  private static final Pattern ID = Pattern.compile("[0-9a-f]{16}");
  private static final ChecksumHeader HEADER = new ChecksumHeader("partita-database 1");
  private static final int RECORD_BYTES_MAX = 256 << 20;

  private final Records<String> ids;
  private final ObjectStores stores;
  private volatile @Nullable String ownId;

  /**
   * The object that describes a database.
   *
   * @param inventory null before format 8
   */
  public record Contents(DatabaseRecord record, @Nullable Inventory inventory) {}

  /** The id is kept beside the records of the archives, so it survives whatever they survive. */
  public Databases(SystemTable table, ObjectStores stores) {
    this.ids = new Records<>(table, ID_KIND, String.class, _ -> 0);
    this.stores = stores;
  }

  /** The id of this database; null until it starts an archive in format 7. */
  public @Nullable String ownId() throws IOException {
    String id = ownId;
    if (id == null) {
      id = ids.find(ID_KIND);
      if (id != null) {
        ownId = id;
      }
    }
    return id;
  }

  String createId() throws IOException {
    if (ownId() == null) {
      ids.insert(ID_KIND, HexFormat.of().toHexDigits(RandomSource.SYSTEM.nextLong()));
    }
    String id = ownId();
    if (id == null) {
      throw new IOException("failed to store the id of the database");
    }
    return id;
  }

  /** The ids of the databases that have a record. */
  public List<String> list() throws IOException {
    return ArchiveFiles.list(stores.archive(), PREFIX).stream()
        .map(key -> key.substring(PREFIX.length()))
        .filter(ID.asMatchPredicate())
        .toList();
  }

  /** The record of a database; null if there is none. A corrupt one is a permanent failure. */
  public @Nullable DatabaseRecord read(String id) throws IOException {
    Contents contents = contents(id);
    return contents == null ? null : contents.record();
  }

  /** The same with its inventory. */
  public @Nullable Contents contents(String id) throws IOException {
    if (!ID.matcher(id).matches()) {
      return null;
    }
    try {
      return decode(id, stores.archive().read(PREFIX + id, 0, RECORD_BYTES_MAX));
    } catch (ObjectStoreException failed) {
      if (failed.reason() == ObjectStoreException.Reason.NO_SUCH_KEY) {
        return null;
      }
      throw failed;
    }
  }

  /** The inventory is a second line, which format 7 builds that share the bucket ignore. */
  static byte[] encode(DatabaseRecord record, @Nullable Inventory inventory) throws IOException {
    ByteArrayOutputStream lines = new ByteArrayOutputStream();
    lines.writeBytes(RecordJson.write(record));
    if (inventory != null) {
      lines.write('\n');
      lines.writeBytes(RecordJson.write(inventory));
    }
    return lines.toByteArray();
  }

  private static @Nullable Inventory secondLine(byte[] json) throws IOException {
    for (int index = 0; index < json.length; index++) {
      if (json[index] == '\n') {
        return RecordJson.read(Arrays.copyOfRange(json, index, json.length), Inventory.class);
      }
    }
    return null;
  }

  private static Contents decode(String id, byte[] content) throws IOException {
    byte[] json = HEADER.unwrap(PREFIX + id, content);
    DatabaseRecord record;
    Inventory inventory;
    try {
      inventory = secondLine(json);
      record = RecordJson.read(json, DatabaseRecord.class);
    } catch (IOException unknown) {
      throw ArchiveFiles.corrupt(PREFIX + id, "it has the format of a later version");
    }
    if (!record.id().equals(id)) {
      throw ArchiveFiles.corrupt(PREFIX + id, "it belongs to another database");
    }
    return new Contents(record, inventory);
  }

  /** Whether the store has the progress of a database's idle archives. */
  public boolean hasProgress(String id) throws IOException {
    return new ProgressFile(stores.archive(), id).exists();
  }

  /** Returns the header of the stored object. */
  byte[] write(String id, byte[] json) throws IOException {
    byte[] content = HEADER.wrap(json);
    stores.archive().put(PREFIX + id, content, content.length);
    return HEADER.header(json);
  }

  boolean hasHeader(String id, byte[] header) throws IOException {
    return ChecksumHeader.isStored(stores.archive(), PREFIX + id, header);
  }

  void delete(String id) throws IOException {
    stores.archive().delete(PREFIX + id);
  }

  /**
   * The settings that the table of another database's archive had last. A policy that was added
   * after a backup must not be lost with the database.
   */
  public ArchivedTable lastSettings(Manifest archive) throws IOException {
    ArchivedTable table = archive.table();
    TableDetails details = table.details();
    if (details != null && isLive(archive)) {
      return table;
    }
    for (String id : details == null ? list() : List.of(details.database())) {
      DatabaseRecord record;
      try {
        record = read(id);
      } catch (PermanentFailure corrupt) {
        continue; // The plan reports it.
      }
      ArchivedTable last = record == null ? null : record.table(table.uuid());
      if (last != null) {
        return last;
      }
    }
    return table;
  }

  /** The recovery period that the table of another database's archive had last; 0 for none. */
  public int lastRecoveryDays(Manifest archive) throws IOException {
    TableDetails details = archive.table().details();
    Contents contents;
    try {
      contents = details == null || isLive(archive) ? null : contents(details.database());
    } catch (PermanentFailure corrupt) {
      contents = null; // The plan reports it.
    }
    String uuid = archive.table().uuid();
    Inventory inventory =
        contents == null || contents.record().table(uuid) == null ? null : contents.inventory();
    Map<String, Integer> days = inventory == null ? null : inventory.recoveryDays();
    return days == null ? archive.recoveryDays() : days.getOrDefault(uuid, 0);
  }

  /** Such an archive follows the settings of its table. */
  public static boolean isLive(Manifest archive) {
    return archive.kind() == Manifest.Kind.RECOVERY && archive.state() == Manifest.State.OPEN;
  }
}
