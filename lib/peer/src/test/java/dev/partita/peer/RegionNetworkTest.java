package dev.partita.peer;

import static dev.partita.peer.TestNodes.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Clock;
import dev.partita.base.Formats;
import dev.partita.base.NodeId;
import dev.partita.base.RandomSource;
import dev.partita.base.Scheduler;
import dev.partita.base.ThreadScheduler;
import dev.partita.base.Transport.Reply;
import dev.partita.base.Transport.Request;
import dev.partita.peer.certificate.CertificateFiles;
import dev.partita.peer.certificate.CertificateName;
import dev.partita.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegionNetworkTest {
  private static final NodeId US = new NodeId("us-east-1");
  private static final NodeId EU = new NodeId("eu-west-1");
  private static final NodeId AP = new NodeId("ap-south-1");
  private static final int KIND = 1;

  private final ThreadScheduler scheduler = new ThreadScheduler("test-link", 2);
  private final List<RegionNetwork> started = new ArrayList<>();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final List<String> received = new CopyOnWriteArrayList<>();
  private final int firstPort = FreePorts.first(3);

  @TempDir private Path directory;
  private TestCertificates authority;
  private String account = "000000000000";
  private Scheduler timers = scheduler;
  private Formats versions = RegionNetwork.VERSIONS;

  @BeforeEach
  void createAuthority() throws IOException {
    authority = new TestCertificates(directory, CertificateName.REGIONS);
  }

  @AfterEach
  void close() {
    started.forEach(RegionNetwork::close);
    scheduler.close();
  }

  private InetSocketAddress address(int node) {
    return InetSocketAddress.createUnresolved("127.0.0.1", firstPort + node);
  }

  /** Starts a node of {@code region}, which looks for {@code other} at the nodes {@code at}. */
  private RegionNetwork start(int node, NodeId region, int database, NodeId other, int... at)
      throws IOException {
    return start(node, region, database, authority.issue(region.text()), other, at);
  }

  private RegionNetwork start(
      int node, NodeId region, int database, CertificateFiles files, NodeId other, int... at)
      throws IOException {
    RegionNetwork network =
        new RegionNetwork(
            new RegionNetwork.Configuration(
                region,
                "%016x".formatted(database),
                address(node),
                Map.of(other, Arrays.stream(at).mapToObj(this::address).toList()),
                files,
                versions),
            account,
            Clock.SYSTEM,
            timers,
            RandomSource.SYSTEM,
            line -> log.add(node + " " + line));
    started.add(network);
    network.receive(
        KIND,
        (from, request, responder) -> {
          received.add(from + ">" + node);
          responder.answer(new byte[] {request.body()[request.body().length - 1]});
        });
    network.start();
    return network;
  }

  private static Reply send(RegionNetwork from, NodeId to, int bytes) {
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    from.send(to, new Request(KIND, new byte[bytes], 1, 120_000), reply::complete);
    return reply.join();
  }

  private static void awaitAnswer(RegionNetwork from, NodeId to) {
    await("an answer from " + to, () -> send(from, to, 1) instanceof Reply.Answer);
  }

  /** Waits for a line of {@code node}, and checks that it is there once and nothing got through. */
  private void assertRefused(int node, String text, RegionNetwork from, NodeId to) {
    await("a line with " + text, () -> lines(node, text) > 0);
    for (int attempt = 0; attempt < 3; attempt++) {
      assertInstanceOf(Reply.NotReached.class, send(from, to, 1));
    }
    assertEquals(1, lines(node, text), log::toString);
    assertEquals(List.of(), received);
  }

  private long lines(int node, String text) {
    return log.stream().filter(line -> line.startsWith(node + " ") && line.contains(text)).count();
  }

  @Test
  void linksOnlyRegionsOfOneAccount() throws IOException {
    RegionNetwork other = start(1, EU, 2, US, 0);
    account = "123456789012";
    RegionNetwork us = start(0, US, 1, EU, 1);
    await("the refusal", () -> us.state(EU).detail().contains("has account-id 123456789012"));
    assertInstanceOf(Reply.NotReached.class, send(us, EU, 1));
    assertInstanceOf(Reply.NotReached.class, send(other, US, 1));
    other.close();
    start(1, EU, 2, US, 0);
    awaitAnswer(us, EU);
  }

  @Test
  void requestsUseAllNodesOfARegionAndFailOver() throws IOException {
    RegionNetwork us = start(0, US, 1, EU, 1, 2);
    RegionNetwork first = start(1, EU, 2, US, 0);
    RegionNetwork second = start(2, EU, 2, US, 0);
    await(
        "requests at both nodes",
        () ->
            send(us, EU, 1) instanceof Reply.Answer
                && received.containsAll(List.of("us-east-1>1", "us-east-1>2")));
    awaitAnswer(first, US);
    awaitAnswer(second, US);
    first.close();
    received.clear();
    for (int request = 0; request < 10; request++) {
      assertInstanceOf(Reply.Answer.class, send(us, EU, request == 0 ? 4 << 20 : 1));
    }
    assertEquals(List.of("us-east-1>2"), received.stream().distinct().toList());
    second.close();
    await("the end of the link", () -> !us.state(EU).connected());
    assertInstanceOf(Reply.NotReached.class, send(us, EU, 1));
    start(1, EU, 2, US, 0);
    awaitAnswer(us, EU);
  }

  @Test
  void anotherAuthorityIsRefused() throws IOException {
    CertificateFiles foreign =
        new TestCertificates(directory, CertificateName.REGIONS).issue(EU.text());
    RegionNetwork eu = start(1, EU, 2, foreign, US, 0);
    RegionNetwork us = start(0, US, 1, EU, 1);
    assertRefused(0, "its certificate is not signed by the authority of the regions", us, EU);
    assertRefused(1, "its certificate is not signed by the authority of the regions", eu, US);
    assertEquals(0, lines(0, "Link from") + lines(1, "Link from"), log::toString);
  }

  /** Shortens the 35 s from a change of the files to the end of untrusted connections. */
  private final class FastTimers implements Scheduler {
    @Override
    public void execute(Runnable step) {
      scheduler.execute(step);
    }

    @Override
    public void schedule(Runnable step, long delayMillis) {
      scheduler.schedule(step, delayMillis / 20);
    }
  }

  @Test
  void aCertificateThatIsNoLongerTrustedLosesItsLinkUntilItIsRenewed() throws IOException {
    timers = new FastTimers();
    TestCertificates next = new TestCertificates(directory, CertificateName.REGIONS);
    CertificateFiles ofUs = next.issue(US.text());
    CertificateFiles ofEu = authority.issue(EU.text());
    Path onlyNext = Files.copy(ofUs.authority(), directory.resolve("next.pem"));
    String both = Files.readString(ofEu.authority()) + Files.readString(onlyNext);
    Files.writeString(ofUs.authority(), both);
    Files.writeString(ofEu.authority(), both);
    RegionNetwork us = start(0, US, 1, ofUs, EU, 1);
    RegionNetwork eu = start(1, EU, 2, ofEu, US, 0);
    awaitAnswer(us, EU);
    awaitAnswer(eu, US);

    // The excluded region reloads nothing, so it has no reason to close a connection itself.
    Files.move(onlyNext, ofUs.authority(), StandardCopyOption.ATOMIC_MOVE);
    await("the end of both links", () -> !us.state(EU).connected() && !eu.state(US).connected());
    await("a refused server", () -> us.state(EU).detail().contains("not signed by the authority"));
    // The TLS alert may be lost when the connection closes.
    await(
        "a refused caller",
        () -> eu.state(US).detail().matches(".*(during the handshake|does not accept).*"));
    received.clear();
    for (int bytes : new int[] {1, 4 << 20}) {
      assertInstanceOf(Reply.NotReached.class, send(us, EU, bytes));
      assertInstanceOf(Reply.NotReached.class, send(eu, US, bytes));
    }
    assertEquals(List.of(), received);

    CertificateFiles renewed = next.issue(EU.text());
    Files.move(renewed.key(), ofEu.key(), StandardCopyOption.ATOMIC_MOVE);
    Files.move(renewed.certificate(), ofEu.certificate(), StandardCopyOption.ATOMIC_MOVE);
    awaitAnswer(us, EU);
    awaitAnswer(eu, US);
  }

  @Test
  void theCertificateMustNameTheRegion() throws IOException {
    CertificateFiles files = authority.issue(AP.text());
    IOException own = assertThrows(IOException.class, () -> start(1, EU, 2, files, US, 0));
    assertTrue(own.getMessage().endsWith("is for region ap-south-1, not region eu-west-1"));
    RegionNetwork ap = start(1, AP, 2, files, US, 0);
    RegionNetwork us = start(0, US, 1, EU, 1);
    assertRefused(0, "its certificate is for region ap-south-1, not region eu-west-1", us, EU);
    assertRefused(1, "region ap-south-1 is not in --links of region us-east-1", ap, US);
  }

  @Test
  void aRegionWithTheOwnNameIsRefused() throws IOException {
    start(1, US, 2, EU, 0);
    assertRefused(0, "two regions have one name", start(0, US, 1, EU, 1), EU);
  }

  @Test
  void addressesThatLeadToTwoDatabasesStopTheLinkUntilOneGoes() throws IOException {
    RegionNetwork eu = start(1, EU, 2, US, 0);
    RegionNetwork twin = start(2, EU, 3, US, 0);
    RegionNetwork us = start(0, US, 1, EU, 1, 2);
    assertRefused(0, "two regions are named eu-west-1", us, EU);
    await("the reverse link", () -> eu.state(US).connected());
    assertRefused(0, "two regions are named eu-west-1", eu, US);
    assertFalse(us.state(EU).connected());
    twin.close();
    awaitAnswer(us, EU);
    awaitAnswer(eu, US);
  }

  @Test
  void aCallerThatIsNotTheConfiguredDatabaseIsRefused() throws IOException {
    start(1, EU, 2, US, 0);
    RegionNetwork us = start(0, US, 1, EU, 1);
    RegionNetwork twin = start(2, EU, 3, US, 0);
    await("both links", () -> us.state(EU).connected() && twin.state(US).connected());
    assertInstanceOf(Reply.NotReached.class, send(twin, US, 1));
    assertRefused(0, "two regions are named eu-west-1, the one in --links and", twin, US);
    awaitAnswer(us, EU);
  }

  @Test
  void aResetDuringTheHandshakeIsFollowedByAnotherAttempt() throws IOException {
    CertificateFiles files = authority.issue(US.text());
    Duration pause = Duration.ofMillis(2);
    Duration patience = Duration.ofMinutes(2);
    var limits =
        new PeerConfiguration.Limits(
            1, 128 << 20, 32 << 20, Duration.ofSeconds(1), patience, pause, patience);
    var configuration =
        new PeerConfiguration(CertificateName.REGIONS, US, "127.0.0.1", 0, versions, files, limits);
    try (TestNodes nodes = new TestNodes();
        ServerSocket peer = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      peer.setSoTimeout((int) patience.toMillis());
      nodes.start(configuration).know(EU, (InetSocketAddress) peer.getLocalSocketAddress());
      // Some resets arrive after the connect and before the first write of TLS.
      for (int attempt = 0; attempt < 300; attempt++) {
        try (Socket accepted = peer.accept()) {
          accepted.setSoLinger(true, 0);
          LockSupport.parkNanos(attempt % 10 * 50_000L);
        }
      }
    }
  }

  @Test
  void linkVersionsMustOverlap() throws IOException {
    RegionNetwork us = start(0, US, 1, EU, 1);
    versions = new Formats(2, 3);
    RegionNetwork newer = start(1, EU, 2, US, 0);
    assertRefused(
        1, "versions: region eu-west-1 speaks 2 to 3, region us-east-1 speaks 1", newer, US);
    newer.close();
    versions = new Formats(1, 2);
    awaitAnswer(start(1, EU, 2, US, 0), US);
    awaitAnswer(us, EU);
  }
}
