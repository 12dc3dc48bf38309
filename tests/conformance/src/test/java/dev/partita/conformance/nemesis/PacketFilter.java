package dev.partita.conformance.nemesis;

import dev.partita.conformance.ServerCluster.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The network between the nodes of a cluster on one machine, as rules of nftables.
 *
 * <p>All nodes listen on loopback, where packets do not show which process has sent them. So each
 * node knows every other one under a different address: node 1 reaches node 2 at 127.N.1.2, and a
 * rule redirects that to 127.N.2.2, where node 2 listens. The address that a connection was opened
 * to then says between which nodes it is.
 */
final class PacketFilter implements AutoCloseable {
  private static final int NUMBERS = 250;

  /** What happens to packets from one node to another. */
  enum Treatment {
    LOST("drop"),
    /** Enough for TCP to go on, with pauses of 200 ms and more. */
    SOME_LOST("numgen random mod 100 < 15 drop"),
    SLOW("limit rate over 60 kbytes/second burst 30 kbytes drop");

    private final String rule;

    Treatment(String rule) {
      this.rule = rule;
    }
  }

  /**
   * A rule for the packets of one node to another.
   *
   * @param from 0 for the first node
   * @param port unless 0, the rule is only for connections that {@code from} opens to this port
   */
  record Rule(int from, int to, Treatment treatment, int port) {
    Rule(int from, int to, Treatment treatment) {
      this(from, to, treatment, 0);
    }
  }

  private final int size;
  private final int number;
  private final String table;
  private final Path directory;
  private final List<Rule> rules = new ArrayList<>();

  private PacketFilter(int size, int number, Path directory) {
    this.size = size;
    this.number = number;
    this.table = "partita_test_" + number;
    this.directory = directory;
  }

  /**
   * Makes a network for this many nodes. Returns null, and prints why, if there is no nft or no
   * permission to use it.
   *
   * @param directory for the files that tell the nodes their addresses
   */
  static @Nullable PacketFilter make(int size, Path directory) {
    int number = 2 + (int) (ProcessHandle.current().pid() % NUMBERS);
    PacketFilter filter = new PacketFilter(size, number, directory);
    StringBuilder redirections = new StringBuilder();
    for (int from = 0; from < size; from++) {
      for (int to = 0; to < size; to++) {
        if (from != to) {
          redirections.append(
              "ip daddr %s dnat to %s\n"
                  .formatted(filter.address(from, to), filter.address(to, to)));
        }
      }
    }
    try {
      filter.nft(filter.script(redirections.toString()));
      return filter;
    } catch (UncheckedIOException notPossible) {
      System.out.println("no faults of the network: " + notPossible.getMessage());
      return null;
    }
  }

  private String script(String redirections) {
    return """
    table ip %1$s
    delete table ip %1$s
    table ip %1$s {
      chain diversions {
      }
      chain resets {
        type filter hook input priority 1
      }
      chain redirections {
        type nat hook output priority -100
        jump diversions
        %2$s
      }
      chain faults {
        type filter hook input priority 0
      }
    }
    """
        .formatted(table, redirections);
  }

  /** The address under which one node knows another, or itself. */
  String address(int from, int to) {
    return "127.%d.%d.%d".formatted(number, from + 1, to + 1);
  }

  /**
   * A node, which finds the others through a file of host names.
   *
   * @param jvmOptions more options of its JVM
   */
  Host host(int node, String... jvmOptions) throws IOException {
    Path file = directory.resolve("hosts" + node);
    Files.writeString(
        file,
        IntStream.range(0, size)
            .mapToObj(to -> address(node, to) + " " + name(to) + "\n")
            .collect(Collectors.joining("", "127.0.0.1 localhost\n", "")));
    String options = "-Djdk.net.hosts.file=" + file + " " + String.join(" ", jvmOptions);
    return new Host(name(node), Map.of("JDK_JAVA_OPTIONS", options));
  }

  /** The name under which all nodes know a node. */
  private static String name(int node) {
    return "host" + node;
  }

  /** Rules for all packets that a node sends to others. */
  List<Rule> from(int node, Treatment treatment) {
    return others(node).mapToObj(other -> new Rule(node, other, treatment)).toList();
  }

  /** Rules for all packets that others send to a node. */
  List<Rule> to(int node, Treatment treatment) {
    return others(node).mapToObj(other -> new Rule(other, node, treatment)).toList();
  }

  /** Rules for all packets between a node and others. */
  List<Rule> both(int node, Treatment treatment) {
    return Stream.concat(from(node, treatment).stream(), to(node, treatment).stream()).toList();
  }

  private IntStream others(int node) {
    return IntStream.range(0, size).filter(other -> other != node);
  }

  /**
   * Stops redirecting a node's connections, so that they reach a proxy at their {@link #address},
   * and resets those that are open.
   */
  void divert(int node) {
    String addresses =
        others(node)
            .mapToObj(other -> address(node, other) + "," + address(other, node))
            .collect(Collectors.joining(","));
    nft(
        """
        add rule ip %1$s diversions ip daddr {%2$s} accept
        add rule ip %1$s resets ct original ip daddr {%2$s} ct status dnat \
        tcp flags & rst == 0 reject with tcp reset
        """
            .formatted(table, addresses));
  }

  void endDiversion() {
    nft("flush chain ip %1$s diversions; flush chain ip %1$s resets".formatted(table));
  }

  /** Adds rules. */
  void add(List<Rule> added) {
    rules.addAll(added);
    apply();
  }

  /** Removes rules that were added. */
  void remove(List<Rule> removed) {
    removed.forEach(rules::remove);
    apply();
  }

  private void apply() {
    StringBuilder script = new StringBuilder("flush chain ip %s faults\n".formatted(table));
    for (Rule rule : rules) {
      String opened = address(rule.from(), rule.to());
      String accepted = address(rule.to(), rule.from());
      String treatment = rule.treatment().rule;
      if (rule.port() != 0) {
        script.append(
            "add rule ip %s faults ct original ip daddr %s tcp dport %d %s\n"
                .formatted(table, opened, rule.port(), treatment));
        continue;
      }
      script.append(
          """
          add rule ip %1$s faults ct original ip daddr %2$s ct direction original %4$s
          add rule ip %1$s faults ct original ip daddr %3$s ct direction reply %4$s
          """
              .formatted(table, opened, accepted, treatment));
    }
    nft(script.toString());
  }

  private void nft(String script) {
    try {
      Process process = new ProcessBuilder("nft", "-f", "-").redirectErrorStream(true).start();
      process.getOutputStream().write(script.getBytes(StandardCharsets.UTF_8));
      process.getOutputStream().close();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.waitFor() != 0) {
        throw new IOException("nft: " + output);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  @Override
  public void close() {
    nft("delete table ip " + table);
  }
}
