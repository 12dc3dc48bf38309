package dev.partita.conformance.budget;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import dev.partita.conformance.Seeds;
import dev.partita.conformance.ServerProcess;
import dev.partita.conformance.TestNodes;
import dev.partita.conformance.budget.Floods.Flood;
import dev.partita.conformance.budget.Probe.Outcome;
import dev.partita.conformance.budget.RouteInputs.Input;
import dev.partita.conformance.storm.Installation;
import dev.partita.dax.cbor.CborWriter;
import dev.partita.dax.codec.Method;
import dev.partita.http.Route;
import dev.partita.server.Node;
import dev.partita.server.NodeConfiguration;
import dev.partita.server.dax.DaxSettings;
import dev.partita.server.setting.Settings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No request ends a small server. {@code -Dpartita.routes.inputs} selects inputs by a pattern. */
@DisabledIfSystemProperty(
    named = "partita.cluster",
    matches = "\\d+",
    disabledReason = "is about the memory of one process")
@Tag("slow")
class RouteBudgetsTest {
  private static final int MEBIBYTES = 320;

  /** Operations that share a parser share a flood. */
  private static final int INPUTS_AT_ONCE = 6;

  /** A dense body of this fraction of the limit may get past the parser. */
  private static final int FRACTION = 32;

  /** So may a single string of this fraction. */
  private static final int STRING_FRACTION = 5;

  @TempDir Path directory;

  private ServerProcess server;
  private Floods floods;
  private boolean measuresMemory;

  @AfterEach
  void stop() {
    if (floods != null) {
      floods.close();
    }
  }

  @Test
  void everyRouteKeepsItsBudget() throws Exception {
    sendToEveryRoute(
        MEBIBYTES, new Random(Seeds.ofCommit("RouteBudgetsTest")), List.of(1, FRACTION));
  }

  @Test
  @Tag("long")
  void everyMemberOfEveryOperationKeepsItsBudget() throws Exception {
    sendToEveryRoute(MEBIBYTES, null, List.of(FRACTION, STRING_FRACTION));
  }

  @ParameterizedTest
  @ValueSource(ints = {512, 1_024})
  @Tag("long")
  void residentMemoryAndSocketQueuesStayWithinMemory(int mebibytes) throws Exception {
    measuresMemory = true;
    sendToEveryRoute(
        mebibytes, new Random(Seeds.ofCommit("RouteBudgetsTest")), List.of(1, FRACTION));
    System.out.println("the peak of memory: " + floods.peak());
    assertTrue(floods.peak().bytes() <= (long) mebibytes << 20, floods.peak()::toString);
  }

  @Test
  void theRoutesOfAServerWithAccountsKeepTheirBudgets() throws Exception {
    start(MEBIBYTES, "--accounts", "--in-memory");
    RouteInputs inputs = new RouteInputs(server.address(), null, null);
    for (Route route : routes(NodeConfiguration.builder().set(Settings.ACCOUNTS, true))) {
      sendAll(route, inputs.of(route), List.of(1));
    }
    // The account is chosen by a name in the body.
    byte[] name = Dense.text().within("{'TableName':", "}").bytes(16 << 20);
    HttpProbe get =
        HttpProbe.json(server.address().resolve("/"), Fixtures.DYNAMODB + "GetItem", name);
    floods.send(List.of(new Flood("TableName", get, name.length)));
    floods.assertSurvived();
  }

  private void start(int mebibytes, String... options) throws IOException {
    List<String> all = new ArrayList<>(List.of("--memory", mebibytes + "M"));
    all.addAll(List.of(options));
    server = ServerProcess.start(Installation.in(directory.resolve("partita")).start(4_096, all));
    floods = new Floods(server, measuresMemory);
  }

  private static List<Route> routes(NodeConfiguration.Builder builder) throws IOException {
    try (Node node = TestNodes.start(builder.set(Settings.PORT, 0).dataDirectory(null).build())) {
      return node.routes();
    }
  }

  private void sendToEveryRoute(int mebibytes, Random sample, List<Integer> fractions)
      throws Exception {
    start(
        mebibytes,
        "--data",
        directory.resolve("data").toString(),
        "--auth",
        "warn",
        "--dax",
        "--dax-port",
        "0",
        "--inspect",
        "--test-controls",
        "--log-requests");
    Fixtures.store(server.address());
    RouteInputs inputs = new RouteInputs(server.address(), Fixtures.key(server.address()), sample);
    DaxSettings dax = new DaxSettings(0, null, Duration.ZERO, Duration.ZERO, null, null);
    for (Route route : routes(NodeConfiguration.builder().dax(dax))) {
      sendAll(route, inputs.of(route), fractions);
    }
    sendToDax();
    floods.assertSurvived();
  }

  private void sendAll(Route route, List<Input> inputs, List<Integer> fractions) throws Exception {
    int bytesMax = route.budget().bodyBytesMax();
    HttpProbe longest = inputs.getFirst().probe().apply(bytesMax);
    // The gate takes a longer form for one of CloudWatch, which has the higher limit.
    int beyond = (route.name().equals("sts") ? 2 << 20 : bytesMax) + 1;
    assertEquals(
        Outcome.TOO_LARGE,
        floods.alone(route.name(), longest.withBody(Arrays.copyOf(longest.body(), beyond))));
    List<Input> dense = inputs.stream().filter(Input::isDense).toList();
    for (int fraction : bytesMax < 1 << 20 ? List.of(1) : fractions) {
      int bytes = bytesMax / fraction;
      int atOnce = dense.size() > 2 * INPUTS_AT_ONCE ? INPUTS_AT_ONCE : 1;
      for (List<Input> some : dense.stream().gather(Gatherers.windowFixed(atOnce)).toList()) {
        floods.send(some.stream().map(input -> flood(route, input, bytes)).toList());
      }
    }
    for (Input input : inputs) {
      if (!input.isDense()) {
        floods.send(List.of(flood(route, input, 0)));
      }
    }
  }

  private static Flood flood(Route route, Input input, int bytesMax) {
    HttpProbe probe = input.probe().apply(bytesMax);
    return new Flood(route.name() + ": " + input.name(), probe, probe.body().length);
  }

  private void flood(String name, URI dax, CborWriter request) throws Exception {
    floods.send(
        List.of(new Flood("dax: " + name, new DaxProbe(dax, request.toBytes()), request.size())));
  }

  private void sendToDax() throws Exception {
    Patience.await(
        "the URL of DAX", () -> server.output().stream().anyMatch(line -> line.startsWith("dax ")));
    URI dax =
        URI.create(
            server.output().stream()
                .filter(line -> line.startsWith("dax "))
                .findFirst()
                .orElseThrow()
                .substring(4)
                .strip());
    assertEquals(
        Outcome.ANSWERED, floods.alone("DAX", new DaxProbe(dax, DaxInputs.DEFINE.toBytes())));
    for (Method method : Method.values()) {
      for (int bytes : List.of(DaxInputs.BYTES_MAX, DaxInputs.BYTES_MAX / FRACTION / 4)) {
        for (CborWriter request : DaxInputs.of(method, bytes)) {
          flood(method.name(), dax, request);
        }
      }
    }
    byte[] beyond = DaxInputs.of(Method.GET_ITEM, DaxInputs.BYTES_MAX + 1_000).getFirst().toBytes();
    assertEquals(Outcome.TOO_LARGE, floods.alone("DAX", new DaxProbe(dax, beyond)));
    List<CborWriter> reads = new ArrayList<>(List.of(DaxInputs.scan()));
    for (List<String> keys : List.of(Fixtures.PLAIN, Fixtures.ESCAPED)) {
      reads.add(DaxInputs.get(keys.getFirst()));
      reads.add(DaxInputs.batchGet(keys, /* isConsistent= */ true));
      reads.add(DaxInputs.batchGet(keys, /* isConsistent= */ false));
    }
    for (CborWriter read : reads) {
      flood("read " + reads.indexOf(read), dax, read);
    }
    for (List<String> keys : List.of(Fixtures.PLAIN, Fixtures.BINARY)) {
      DaxProbe batch = new DaxProbe(dax, DaxInputs.batchGet(keys, true).toBytes());
      Patience.await(
          "a batch with as many items as fit",
          () -> assertDoesNotThrow(batch::exchange).length > 4 << 20);
    }
  }
}
