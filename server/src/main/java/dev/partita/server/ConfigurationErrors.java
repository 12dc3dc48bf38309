package dev.partita.server;

import dev.partita.server.setting.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Validates a {@link NodeConfiguration}. */
final class ConfigurationErrors {
  private static final Pattern REGION = Pattern.compile("[a-z0-9-]{1,64}");
  private static final Pattern ACCOUNT_ID = Pattern.compile("[0-9]{12}");

  private ConfigurationErrors() {}

  static List<String> of(NodeConfiguration node) {
    List<String> errors = new ArrayList<>();
    require(
        errors,
        node.port() >= 0 && node.port() <= 65_535,
        "port must be 0 to 65535, is " + node.port());
    require(
        errors,
        node.replicationGroups() >= 1,
        "replicationGroups must be at least 1, is " + node.replicationGroups());
    String tooManyGroups = ReplicaLimit.error(node);
    if (tooManyGroups != null) {
      errors.add(tooManyGroups);
    }
    require(
        errors,
        REGION.matcher(node.region()).matches(),
        "region must be lower-case letters, digits and hyphens, is " + node.region());
    require(
        errors,
        ACCOUNT_ID.matcher(node.accountId()).matches(),
        "accountId must be twelve digits, is " + node.accountId());
    require(errors, !node.transitionDelay().isNegative(), "transitionDelay must not be negative");
    require(
        errors, !node.timeToLiveInterval().isNegative(), "timeToLiveInterval must not be negative");
    require(errors, isPositive(node.expiryPollInterval()), "expiryPollInterval must be positive");
    require(errors, isPositive(node.shardLifetime()), "shardLifetime must be positive");
    require(
        errors,
        node.memoryBytes() >= NodeConfiguration.MEMORY_BYTES_MIN,
        "memoryBytes must be at least "
            + NodeConfiguration.MEMORY_BYTES_MIN
            + ", is "
            + node.memoryBytes());
    require(
        errors,
        node.readThreads() >= 1,
        "readThreads must be at least 1, is " + node.readThreads());
    for (String origin : node.allowedOrigins()) {
      require(
          errors, NodeConfiguration.isOrigin(origin), "allowedOrigins has no origin: " + origin);
    }
    require(
        errors,
        node.cluster() == null || node.dataDirectory() != null,
        "a node of a cluster needs a data directory");
    errors.addAll(node.notifications().errors());
    require(
        errors, node.eventLoops() >= 1, "eventLoops must be at least 1, is " + node.eventLoops());
    errors.addAll(node.backup().errors(node.dataDirectory()));
    errors.addAll(ObjectStoreWiring.encryptionErrors(node));
    errors.addAll(node.audit() == null ? List.of() : node.audit().errors());
    if (node.dax() != null) {
      errors.addAll(node.dax().errors());
    }
    if (node.regions() != null) {
      errors.addAll(
          node.regions()
              .errors(
                  node.region(), node.cluster() != null, node.dax() != null, node.memoryBytes()));
    }
    require(
        errors,
        node.regions() == null || !node.get(Settings.DYNAMODB_LOCAL),
        "dynamodb-local excludes regions and links: its ARNs have one region");
    errors.addAll(AccountConflicts.of(node));
    return errors;
  }

  private static boolean isPositive(Duration duration) {
    return duration.compareTo(Duration.ZERO) > 0;
  }

  private static void require(List<String> errors, boolean holds, String error) {
    if (!holds) {
      errors.add(error);
    }
  }
}
