package dev.partita.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Lists one page of a folder in key order, holding at most a page of names per directory. */
final class FolderListing {
  private static final int PAGE_SIZE = 2_000;
  private final String prefix;
  private final List<ObjectStore.Entry> page = new ArrayList<>();
  private final String afterKey;

  private FolderListing(String prefix, String afterKey) {
    this.prefix = prefix;
    this.afterKey = afterKey;
  }

  static List<ObjectStore.Entry> page(Path bucket, String prefix, @Nullable String afterKey)
      throws IOException {
    int slash = prefix.lastIndexOf('/');
    Path start = slash < 0 ? bucket : FolderKeys.resolve(bucket, prefix.substring(0, slash));
    FolderListing listing = new FolderListing(prefix, afterKey == null ? "" : afterKey);
    BasicFileAttributes attributes = FolderKeys.attributes(start);
    if (attributes != null && attributes.isDirectory()) {
      listing.walk(start, prefix.substring(0, slash + 1));
    }
    return listing.page;
  }

  private record Child(Path path, BasicFileAttributes attributes) {}

  private void walk(Path directory, String directoryKey) throws IOException {
    String visited = "";
    NavigableMap<String, Child> children;
    do {
      children = children(directory, directoryKey, visited);
      for (Map.Entry<String, Child> child : children.entrySet()) {
        visited = child.getKey();
        BasicFileAttributes file = child.getValue().attributes();
        if (file.isDirectory()) {
          walk(child.getValue().path(), visited);
        } else if (file.isRegularFile()) {
          page.add(new ObjectStore.Entry(visited, file.size(), FolderKeys.version(file)));
        } else {
          throw FolderKeys.denied(visited, "it is a symbolic link or a special file");
        }
        if (page.size() == PAGE_SIZE) {
          return;
        }
      }
    } while (children.size() == PAGE_SIZE);
  }

  /** The first relevant children after {@code visited}. Keys of directories end with a slash. */
  private NavigableMap<String, Child> children(Path directory, String directoryKey, String visited)
      throws IOException {
    NavigableMap<String, Child> children = new TreeMap<>(FolderListing::compare);
    try (DirectoryStream<Path> paths = Files.newDirectoryStream(directory)) {
      for (Path path : paths) {
        String key = directoryKey + path.getFileName();
        if (!key.startsWith(prefix)
            || key.startsWith(FolderKeys.UPLOAD_PREFIX, directoryKey.length())
            || !isAhead(key + "/")
            || (children.size() == PAGE_SIZE && compare(key, children.lastKey()) > 0)) {
          continue;
        }
        BasicFileAttributes file = FolderKeys.attributes(path);
        if (file == null) {
          continue;
        }
        key = file.isDirectory() ? key + "/" : key;
        if (isAhead(key) && compare(key, visited) > 0) {
          children.put(key, new Child(path, file));
          if (children.size() > PAGE_SIZE) {
            children.pollLastEntry();
          }
        }
      }
    } catch (NoSuchFileException removed) {
      // Its last object was deleted concurrently.
    } catch (DirectoryIteratorException failed) {
      throw new IOException("failed to list " + directory, failed);
    }
    return children;
  }

  private boolean isAhead(String key) {
    return compare(key, afterKey) > 0 || (key.endsWith("/") && afterKey.startsWith(key));
  }

  private static int compare(String left, String right) {
    return Arrays.compareUnsigned(left.getBytes(UTF_8), right.getBytes(UTF_8));
  }
}
