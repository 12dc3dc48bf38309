package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.conformance.CommandRun;
import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Renews certificates and replaces the CA of a running cluster, as the manual describes. */
final class Authorities {
  private static final String AUTHORITY = "authority.pem";

  private final ServerCluster cluster;
  private final Path directory;

  Authorities(ServerCluster cluster) {
    this.cluster = cluster;
    this.directory = cluster.certificates();
  }

  void renew(int node) throws IOException {
    cert(directory, "node", Control.name(node), "--renew");
  }

  /** Only the nodes that are kept get a certificate from the new CA. */
  void replace(Predicate<Integer> isKept) throws IOException {
    List<Integer> all = IntStream.range(0, cluster.nodes().size()).boxed().toList();
    List<Integer> kept = all.stream().filter(isKept).toList();
    Path next = Files.createTempDirectory(directory.getParent(), "authority");
    cert(next, "authority", "test");
    String authority = Files.readString(next.resolve(AUTHORITY));

    List<Long> before = reloads();
    install(AUTHORITY, Files.readString(directory.resolve(AUTHORITY)) + authority);
    awaitReloads(all, before);

    before = reloads();
    for (int node : kept) {
      cert(next, "node", Control.name(node));
      for (String file : List.of(Control.name(node) + ".key", Control.name(node) + ".pem")) {
        install(file, Files.readString(next.resolve(file)));
      }
    }
    awaitReloads(kept, before);

    before = reloads();
    install("authority.key", Files.readString(next.resolve("authority.key")));
    install(AUTHORITY, authority);
    awaitReloads(kept, before);
  }

  private void install(String name, String content) throws IOException {
    Path staged = Files.writeString(Files.createTempFile(directory, "staged", ""), content);
    Files.move(staged, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  private List<Long> reloads() {
    return cluster.nodes().stream()
        .map(node ->
            node.output().stream().filter(line -> line.contains("Reloaded the cert")).count())
        .toList();
  }

  private void awaitReloads(List<Integer> nodes, List<Long> before) {
    for (int node : nodes) {
      Patience.await(
          Control.name(node) + " reloads its certificates",
          () -> reloads().get(node) > before.get(node));
    }
  }

  private static void cert(Path directory, String command, String... words) throws IOException {
    String line =
        "cert\n--directory=" + directory + "\n" + command + "\n" + String.join("\n", words);
    try {
      CommandRun run = CommandRun.of(line.split("\n", -1));
      assertEquals(0, run.exitCode(), run.output());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException(interrupted);
    }
  }
}
