package dev.partita.cli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import dev.partita.cli.backup.retention.RetentionPolicy;
import dev.partita.cli.backup.retention.Rule;
import dev.partita.client.Endpoint;
import dev.partita.server.admin.response.BackupResponses.CheckedBackup;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class PrunePlanTest {
  private static CheckedBackup backup(int second, String status, boolean isBeingRestored) {
    Instant time = Instant.ofEpochSecond(second);
    return new CheckedBackup("" + second, "", "", "", "", time, status, isBeingRestored, null);
  }

  @Test
  void keepsUnfinishedAndRestoringBackupsAndAllIfTheVerificationFails() throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.start(); // Has no route.
    try {
      URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
      BackupSession session =
          new BackupSession(
              new Endpoint(address, "us-east-1", Optional.empty()),
              new CommandLine(CommandSpec.create()).setErr(new PrintWriter(Writer.nullWriter())),
              /* terminal= */ false);
      CheckedBackup surplus = backup(2, "AVAILABLE", false);
      PrunePlan plan =
          new PrunePlan(
              session,
              List.of(
                  backup(1, "AVAILABLE", true),
                  surplus,
                  backup(3, "AVAILABLE", false),
                  backup(4, "CREATING", false)),
              new RetentionPolicy(Map.of(Rule.LAST, 1), null, ZoneOffset.UTC),
              Instant.ofEpochSecond(5));
      assertEquals(List.of(surplus), plan.unneeded());
      assertEquals(0, session.exitCode());

      plan.verify();
      assertEquals(List.of(), plan.unneeded());
      assertEquals(1, session.exitCode());
    } finally {
      server.stop(0);
    }
  }
}
