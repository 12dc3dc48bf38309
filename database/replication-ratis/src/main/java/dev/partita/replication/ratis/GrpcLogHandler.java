package dev.partita.replication.ratis;

import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Forwards gRPC's warnings from the JDK's logging to SLF4J, under Ratis's name. */
final class GrpcLogHandler extends Handler {
  private static final Logger LOGGER = LoggerFactory.getLogger("org.apache.ratis.Grpc");

  @Override
  public void publish(LogRecord record) {
    LOGGER.warn(new SimpleFormatter().formatMessage(record), record.getThrown());
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
