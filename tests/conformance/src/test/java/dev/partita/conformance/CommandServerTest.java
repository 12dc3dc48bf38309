package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests which server the commands use, and the health check. */
@ExtendWith(SharedServer.class)
class CommandServerTest {
  private final Server server;

  CommandServerTest(Server server) {
    this.server = server;
  }

  private static CommandRun at(String endpoint, String words) throws Exception {
    return CommandRun.of(Map.of("AWS_ENDPOINT_URL", endpoint), "", words.split(" ", -1));
  }

  @Test
  void healthIsAnExitCode() throws Exception {
    CommandRun healthy = at(server.address().toString(), "health");
    assertEquals(new CommandRun(0, "healthy " + server.address() + "\n"), healthy);
    CommandRun dead = at("http://127.0.0.1:1", "health");
    assertEquals(1, dead.exitCode());
    assertEquals(1, dead.output().lines().count(), dead.output());
    assertEquals(2, at("ftp://127.0.0.1", "health").exitCode());
    assertEquals(2, at("http://127.0.0.1:1", "health --now").exitCode());
  }

  @Test
  void theVariableOfTheServiceGoesFirstAndTheOptionBeforeAll() throws Exception {
    String address = server.address().toString();
    Map<String, String> both =
        Map.of("AWS_ENDPOINT_URL_DYNAMODB", address, "AWS_ENDPOINT_URL", "http://127.0.0.1:1");
    assertEquals(0, LocalCommand.run(both, "health").exitCode());
    assertEquals(0, CommandRun.of(both, "", "admin", "status").exitCode());
    assertEquals(0, at("http://127.0.0.1:1", "health --endpoint " + address).exitCode());
    assertEquals(0, at("http://127.0.0.1:1", "admin status --endpoint " + address).exitCode());
  }
}
