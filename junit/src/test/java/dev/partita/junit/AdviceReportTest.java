package dev.partita.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.lang.reflect.Array;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Whole runs of JUnit with {@code partita.advise}. */
@Tag("slow")
class AdviceReportTest {
  private static final String LAUNCHER = "org.junit.platform.launcher.";

  @BeforeAll
  static void useUnbundledServer() {
    ServerClassPath.use();
  }

  /** Its option gives it a server without the requests of other test classes. */
  @PartitaWorker(init = "src/test/resources/orders", options = "--inspect")
  static class Scans {
    @Test
    void scan(DynamoDbClient client) {
      assertEquals(1, client.scan(scan -> scan.tableName("Orders")).count());
    }
  }

  @PartitaWorker
  static class WithOtherSettings {
    @Test
    void list(DynamoDbClient client) {
      assertEquals(List.of(), client.listTables().tableNames());
    }
  }

  record Run(long passed, long failures, String output) {}

  /** Calls the public method of a launcher type that accepts these arguments. */
  private static Object call(String type, Object target, String name, Object... arguments)
      throws ReflectiveOperationException {
    for (var method : Class.forName(LAUNCHER + type).getMethods()) {
      Class<?>[] types = method.getParameterTypes();
      if (method.getName().equals(name)
          && types.length == arguments.length
          && (types.length == 0 || types[0].isInstance(arguments[0]))) {
        return method.invoke(target, arguments);
      }
    }
    throw new NoSuchMethodException(name);
  }

  /** By reflection, because the build tool adds the launcher only at run time. */
  static Run run(String setting, Class<?>... classes) throws ReflectiveOperationException {
    String builder = "core.LauncherDiscoveryRequestBuilder";
    Object request = call(builder, null, "request");
    call(
        builder,
        request,
        "selectors",
        Stream.of(classes).map(DiscoverySelectors::selectClass).toList());
    call(builder, request, "configurationParameter", "partita.advise", setting);
    String summarizer = "listeners.SummaryGeneratingListener";
    Object listener = Class.forName(LAUNCHER + summarizer).getConstructor().newInstance();
    Object listeners = Array.newInstance(Class.forName(LAUNCHER + "TestExecutionListener"), 1);
    Array.set(listeners, 0, listener);
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream before = System.out;
    System.setOut(new PrintStream(output, true, UTF_8));
    try {
      Object launcher = call("core.LauncherFactory", null, "create");
      call("Launcher", launcher, "execute", call(builder, request, "build"), listeners);
    } finally {
      System.setOut(before);
    }
    Object summary = call(summarizer, listener, "getSummary");
    String type = "listeners.TestExecutionSummary";
    call(type, summary, "printFailuresTo", new PrintWriter(output, true, UTF_8));
    return new Run(
        (Long) call(type, summary, "getTestsSucceededCount"),
        (Long) call(type, summary, "getTotalFailureCount"),
        output.toString(UTF_8));
  }

  private static void expect(Run run, long passed, long failures, String text) {
    assertEquals(List.of(passed, failures), List.of(run.passed(), run.failures()), run.output());
    assertTrue(run.output().contains(text), run.output());
  }

  @Test
  void aRunFailsIfItCostsMoreThanItsBaseline(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("the advice.json");
    String baseline = "--baseline \"" + file + "\"";
    expect(run(baseline + " --update-baseline", Scans.class), 1, 0, "Scan Orders");
    String recorded = Files.readString(file);
    assertTrue(recorded.contains("\"Scan Orders\": 2.0"), recorded);

    Files.writeString(file, recorded.replace("2.0", "0.1"));
    Run worse = run(baseline, Scans.class, WithOtherSettings.class);
    expect(worse, 1, 2, "Scan Orders: 2.0 units a request, was 0.1");
    expect(worse, 1, 2, "partita advise ended with exit code 3");
    expect(worse, 1, 2, "all @PartitaWorker classes need the same init and options");
  }

  @Test
  void aWrongValueIsRefused() throws Exception {
    expect(run("advice.json", Scans.class), 0, 1, "must be true, false or options");
  }
}
