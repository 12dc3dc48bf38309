package dev.partita.storage.rocksdb;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * RocksDB's machine code. It is loaded from {@code java.library.path} if it is there, as in the
 * distribution. Otherwise it is unpacked from its jar, which takes about 100 ms.
 *
 * <p>RocksDB removes the 17 MB that it unpacked when the JVM exits, which a killed JVM never does.
 * So this class removes them as soon as they are loaded. Windows does not allow that; there they
 * stay until the exit.
 */
final class RocksDbLibrary {
  private RocksDbLibrary() {}

  @SuppressWarnings("restricted") // The program and the tests allow native access.
  static void load() {
    try {
      System.loadLibrary(Environment.getJniLibraryName("rocksdb"));
    } catch (UnsatisfiedLinkError notInLibraryPath) {
      loadFromJar();
    }
    RocksDB.loadLibrary();
    ExitHandler.install();
  }

  private static void loadFromJar() {
    try {
      Path unpacked = Files.createTempDirectory("partita-rocksdb");
      NativeLibraryLoader.getInstance().loadLibrary(unpacked.toString());
      File[] files = unpacked.toFile().listFiles();
      for (File file : files == null ? new File[0] : files) {
        file.delete();
      }
      unpacked.toFile().delete();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot unpack RocksDB's library", e);
    }
  }
}
