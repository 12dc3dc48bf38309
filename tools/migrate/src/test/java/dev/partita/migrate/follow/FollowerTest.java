package dev.partita.migrate.follow;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Clock;
import dev.partita.client.Endpoint;
import dev.partita.migrate.remote.Permits;
import dev.partita.migrate.remote.Remote;
import dev.partita.migrate.spool.Spool;
import dev.partita.migrate.state.Side;
import dev.partita.migrate.state.TablePair;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FollowerTest {
  @Test
  void aStreamThatWasNotReadForADayHasAGap(@TempDir Path directory) throws Exception {
    Spool.create(
        directory.resolve("spool"), System.currentTimeMillis() - Duration.ofHours(24).toMillis());
    Side side = new Side("http://127.0.0.1:1", "", "", "", "", "");
    Remote source =
        new Remote(
            "source",
            side,
            _ -> new Endpoint(URI.create(side.url()), "us-east-1", Optional.empty()));
    TablePair pair =
        new TablePair(
            "abc",
            "1",
            "abc",
            "2",
            "arn:aws:dynamodb:us-east-1:000000000000:table/abc/stream/1",
            false,
            "");
    try (Follower follower =
        new Follower(directory, true, source, pair, Permits.of(1), Clock.SYSTEM)) {
      String message = assertThrows(IOException.class, follower::capture).getMessage();
      assertTrue(message.contains("has a gap"), message);
    }
  }
}
