package dev.partita.conformance;

import dev.partita.testing.Directories;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.condition.OS;

/**
 * The JVM options with which child processes find the program. The tests start hundreds of JVMs, so
 * with {@code -Dpartita.class-archive=true} these share a class data archive, built once per build.
 */
public final class ProgramClasses {
  private static final Path DIRECTORY = Path.of("target", "class-archive").toAbsolutePath();
  private static final Path TEST_CLASSES = Path.of("target", "test-classes").toAbsolutePath();
  private static final Path ARCHIVE = DIRECTORY.resolve("classes.jsa");
  private static final Path STAMP = DIRECTORY.resolve("stamp");
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  /** The archive's modules and heap objects are used only with the options that built it. */
  private static final List<String> JVM =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          // A lightly loaded server otherwise spends a quarter of its time in the interpreter.
          "-XX:CompileThresholdScaling=0.4",
          // With the defaults, a starting server runs several full collections.
          "-XX:MetaspaceSize=128m",
          "-XX:ReservedCodeCacheSize=240m",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow");

  /** Page faults and TLB misses are expensive on virtual machines. */
  private static final List<String> HUGE_PAGES =
      OS.LINUX.isCurrentOs()
          ? List.of("-XX:+UseTransparentHugePages", "-Xlog:pagesize=off")
          : List.of();

  /** The environment of a process whose resident memory is measured, which huge pages raise. */
  public static final Map<String, String> SMALL_PAGES =
      HUGE_PAGES.isEmpty() ? Map.of() : Map.of("_JAVA_OPTIONS", "-XX:-UseTransparentHugePages");

  private static @Nullable List<String> options;

  private ProgramClasses() {}

  /** The options, ending with the class path. */
  public static synchronized List<String> options() {
    if (!Boolean.getBoolean("partita.class-archive")) {
      return jvm("-cp", CLASS_PATH);
    }
    if (options == null) {
      // Surefire's forks share the archive.
      try (FileChannel lock =
          FileChannel.open(
              DIRECTORY.resolveSibling("class-archive.lock"),
              StandardOpenOption.CREATE,
              StandardOpenOption.WRITE)) {
        if (lock.tryLock() == null) {
          // Servers start more slowly without it, but need not wait until it is built.
          return jvm("-cp", CLASS_PATH);
        }
        options = archived();
      } catch (IOException e) {
        options = null;
        throw new UncheckedIOException(e);
      } catch (InterruptedException e) {
        options = null;
        Thread.currentThread().interrupt();
        throw new IllegalStateException(e);
      }
    }
    return options;
  }

  /** False in the training run, whose JVMs have other options and must not be reused. */
  static synchronized boolean isSettled() {
    return options().stream().noneMatch(option -> option.startsWith("-XX:DumpLoadedClassList"));
  }

  private static List<String> jvm(String... more) {
    return Stream.of(JVM, HUGE_PAGES, List.of(more)).flatMap(List::stream).toList();
  }

  private static List<String> archived() throws IOException, InterruptedException {
    List<Path> entries =
        Stream.of(CLASS_PATH.split(File.pathSeparator, -1))
            .filter(entry -> !entry.isEmpty())
            .map(entry -> unpacked(Path.of(entry).toAbsolutePath()))
            .filter(entry -> Files.exists(entry) && !entry.equals(TEST_CLASSES))
            .toList();
    String jars =
        entries.stream()
            .map(entry -> jar(entry, entries).toString())
            .collect(Collectors.joining(File.pathSeparator));
    // Directories may only follow the class path of the archive.
    String classPath = jars + File.pathSeparator + TEST_CLASSES;
    String stamp = stamp(entries);
    if (!Files.exists(STAMP) || !Files.readString(STAMP).equals(stamp)) {
      Directories.empty(Files.createDirectories(DIRECTORY));
      Set<String> own = new TreeSet<>();
      for (Path entry : entries) {
        if (Files.isDirectory(entry)) {
          pack(entry, jar(entry, entries));
          own.addAll(classNames(entry));
        }
      }
      extractRocksDb();
      Set<String> classes = train(classPath);
      classes.addAll(own);
      dump(Files.write(DIRECTORY.resolve("classes.txt"), classes), jars);
      Files.writeString(STAMP, stamp);
    }
    return jvm(
        "-XX:SharedArchiveFile=" + ARCHIVE,
        // Otherwise each JVM copies the archive's pages to move them to a random address.
        "-XX:+UnlockDiagnosticVMOptions",
        "-XX:ArchiveRelocationMode=0",
        "-Xlog:cds=off",
        "-Xlog:aot=off",
        "-Djava.library.path=" + DIRECTORY,
        "-cp",
        classPath);
  }

  /** A module's classes instead of its jar, so that mvn verify and mvn test share the archive. */
  private static Path unpacked(Path entry) {
    Path classes =
        entry.resolveSibling(entry.toString().endsWith("-tests.jar") ? "test-classes" : "classes");
    return entry.toString().endsWith(".jar") && Files.isDirectory(classes) ? classes : entry;
  }

  /** As in the distribution; on other platforms each server unpacks the library itself. */
  private static void extractRocksDb() throws IOException {
    String name = "librocksdbjni-linux64.so";
    try (InputStream library = ProgramClasses.class.getResourceAsStream("/" + name)) {
      if (library != null) {
        Files.copy(library, DIRECTORY.resolve(name));
      }
    }
  }

  private static Path jar(Path entry, List<Path> entries) {
    return Files.isDirectory(entry) ? DIRECTORY.resolve(entries.indexOf(entry) + ".jar") : entry;
  }

  /** Changes with the JDK and with any file on the class path. */
  private static String stamp(List<Path> entries) throws IOException {
    StringBuilder stamp = new StringBuilder(Runtime.version().toString());
    for (Path entry : entries) {
      try (Stream<Path> files = Files.walk(entry)) {
        long newest = files.mapToLong(file -> file.toFile().lastModified()).max().orElseThrow();
        stamp.append('\n').append(entry).append(' ').append(newest);
      }
    }
    return stamp.toString();
  }

  private static void pack(Path directory, Path jar) throws IOException {
    String[] arguments = {"-c0Mf", jar.toString(), "-C", directory.toString(), "."};
    if (ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, arguments) != 0) {
      throw new IOException("failed to pack " + directory);
    }
  }

  private static List<String> classNames(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .map(file -> directory.relativize(file).toString())
          .filter(name -> name.endsWith(".class") && !name.endsWith("-info.class"))
          .map(name -> name.substring(0, name.lastIndexOf('.')))
          .toList();
    }
  }

  /** Runs a cluster and some commands, and returns the lines of their class lists. */
  private static Set<String> train(String classPath) throws IOException, InterruptedException {
    Path lists = Files.createDirectory(DIRECTORY.resolve("lists"));
    options = jvm("-XX:DumpLoadedClassList=" + lists.resolve("%p"), "-cp", classPath);
    Path data = Files.createDirectory(DIRECTORY.resolve("data"));
    try (ServerCluster cluster = ServerCluster.start(3, data, "--test-controls")) {
      String endpoint = "--endpoint=" + cluster.nodes().getFirst().address();
      CommandRun demo = CommandRun.inChildProcess(Map.of(), "", "demo", endpoint);
      if (demo.exitCode() != 0) {
        throw new IOException("the training run failed: " + demo.output());
      }
    } finally {
      options = null;
    }
    Directories.empty(data);
    Set<String> classes = new LinkedHashSet<>();
    try (Stream<Path> files = Files.list(lists)) {
      for (Path list : files.toList()) {
        List<String> lines = new ArrayList<>(Files.readAllLines(list));
        lines.removeLast(); // The kill may have cut it short.
        lines.stream()
            .filter(line -> !line.contains(" source: "))
            .forEach(line -> classes.add(line.replaceFirst(" id: \\d+$", "")));
      }
    }
    return classes;
  }

  private static void dump(Path classes, String jars) throws IOException, InterruptedException {
    Path log = DIRECTORY.resolve("dump.log");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(HUGE_PAGES);
    command.addAll(
        List.of(
            "-Xshare:dump",
            "-XX:+UseSerialGC",
            "--enable-native-access=ALL-UNNAMED",
            "-XX:SharedClassListFile=" + classes,
            "-XX:SharedArchiveFile=" + ARCHIVE,
            "-cp",
            jars));
    Process dump =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    if (dump.waitFor() != 0) {
      throw new IOException("failed to build the class archive; see " + log);
    }
  }
}
