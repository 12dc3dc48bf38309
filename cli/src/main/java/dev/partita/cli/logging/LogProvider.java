package dev.partita.cli.logging;

import dev.partita.base.Clock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.simple.SimpleLoggerFactory;
import org.slf4j.simple.SimpleServiceProvider;

/** slf4j-simple with {@link EscapingLogger}s; Ratis's are wrapped in {@link RateLimitedLogger}. */
public final class LogProvider extends SimpleServiceProvider {
  private final Map<String, Logger> limited = new ConcurrentHashMap<>();
  private final ILoggerFactory escaping =
      new SimpleLoggerFactory() {
        @Override
        protected Logger createLogger(String name) {
          return new EscapingLogger(name);
        }
      };

  /** Called by SLF4J. */
  public LogProvider() {}

  /** Selects this provider, unless another one is set. Call it before the first logger is used. */
  public static void install() {
    System.getProperties().putIfAbsent("slf4j.provider", LogProvider.class.getName());
    System.getProperties().putIfAbsent("slf4j.internal.verbosity", "WARN");
  }

  @Override
  public ILoggerFactory getLoggerFactory() {
    return this::logger;
  }

  private Logger logger(String name) {
    Logger logger = escaping.getLogger(name);
    // An operator who raises Ratis's level wants every line.
    return name.startsWith("org.apache.ratis") && !logger.isInfoEnabled()
        ? limited.computeIfAbsent(
            name, _ -> new RateLimitedLogger(name, logger::warn, Clock.SYSTEM))
        : logger;
  }
}
