package dev.partita.global.replication;

import dev.partita.base.InvariantBrokenException;
import dev.partita.engine.feed.Blocking;
import dev.partita.global.link.LinkException;
import dev.partita.global.link.MessageKind;
import dev.partita.global.link.RegionLinks;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The requests of replication between regions. Requests and responses are records of numbered
 * fields. Fields below {@link #FIRST_FIELD} are shared by all kinds: they address a request, or
 * carry the reason for a refusal.
 */
final class Messages {
  /** Versioned writes to merge. */
  static final MessageKind WRITES = new MessageKind(100, 4 << 10);

  /** The last step of filling a joining member. */
  static final MessageKind SETTLE = new MessageKind(101, 4 << 10);

  /** Asks for a member's {@link Progress}. */
  static final MessageKind PROGRESS = new MessageKind(102, 16 << 10);

  /** Asks for a {@link DigestPage}. */
  static final MessageKind DIGESTS = new MessageKind(103, 2 << 20);

  static final int TABLE_NAME = 1;
  static final int GLOBAL_ID = 2;
  static final int SENDER = 3;
  static final int RECEIVER = 4;
  static final int SENDER_CLOCK = 5;
  static final int FIRST_FIELD = 10;

  /** Exceeds the time for which a receiver retries a merge. */
  static final int TIMEOUT_MILLIS = 15_000;

  private static final int REFUSAL = 1;
  private static final int REFUSAL_CHARACTERS_MAX = 500;
  private static final long CHECK_MILLIS = 100;

  private Messages() {}

  /** Runs regularly during a wait, and ends it by throwing. */
  interface Check {
    void run() throws IOException;
  }

  /** A request with its address. */
  static FieldWriter request(Roster roster, Roster.Member to) {
    return new FieldWriter()
        .text(TABLE_NAME, roster.tableName())
        .text(GLOBAL_ID, roster.globalId())
        .integer(SENDER, roster.self())
        .integer(RECEIVER, to.number());
  }

  /** The response to a request that failed. */
  static byte[] refusal(Throwable failure) {
    String reason = reason(failure);
    return new FieldWriter()
        .text(REFUSAL, reason.substring(0, Math.min(reason.length(), REFUSAL_CHARACTERS_MAX)))
        .toRecord();
  }

  /** A failure in words for operators. */
  static String reason(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    String message = cause.getMessage();
    return message != null && (cause instanceof IOException || cause instanceof LinkException)
        ? message
        : cause.toString();
  }

  /** Sends a request. A refusal fails the future with an {@link IOException}. */
  static CompletableFuture<FieldReader> send(
      RegionLinks links, String region, MessageKind kind, byte[] request) {
    if (!links.regions().contains(region)) {
      return CompletableFuture.failedFuture(
          new IOException("region " + region + " is not configured; see --regions"));
    }
    return links
        .send(region, kind, request, TIMEOUT_MILLIS)
        .thenCompose(body -> response("region " + region, body));
  }

  /** Reads a response; fails if it is a refusal or malformed. */
  static CompletableFuture<FieldReader> response(String from, byte[] body) {
    FieldReader fields;
    try {
      fields = FieldReader.ofRecord(body);
    } catch (InvariantBrokenException malformed) {
      // Without the cause: the bytes of another region must not halt this node.
      return CompletableFuture.failedFuture(
          new IOException(from + " sent a malformed response: " + malformed.getMessage()));
    }
    return fields.has(REFUSAL)
        ? CompletableFuture.failedFuture(new IOException(from + ": " + fields.text(REFUSAL)))
        : CompletableFuture.completedFuture(fields);
  }

  /** Waits for a future that has a timeout of its own. */
  static <T> T await(CompletableFuture<T> future) throws IOException {
    return await(future, Blocking::checkInterrupt);
  }

  /** As above, and runs {@code check} ten times a second. */
  static <T> T await(CompletableFuture<T> future, Check check) throws IOException {
    while (true) {
      try {
        return future.get(CHECK_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException waiting) {
        check.run();
      } catch (ExecutionException failed) {
        Throwable cause = failed.getCause();
        throw new IOException(reason(cause == null ? failed : cause), failed);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted");
      }
    }
  }
}
