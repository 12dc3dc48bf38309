package dev.partita.monitoring.notification;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Where the actions of alarms go.
 *
 * @param webhook an http or https URL; empty for none
 * @param command the path of an executable file; empty for none
 */
public record NotificationSettings(String webhook, String command) {
  /** Notifies nobody. */
  public static final NotificationSettings NONE = new NotificationSettings("", "");

  private static final int PORT_MAX = 65_535;

  /** All errors in the settings. They omit the URL, which may contain a secret. */
  public List<String> errors() {
    List<String> errors = new ArrayList<>();
    if (!webhook.isEmpty() && !isWebhookValid()) {
      errors.add("alarm-webhook must be an http:// or https:// URL without user and password");
    }
    if (!command.isEmpty() && !isCommandValid()) {
      errors.add("alarm-command must be the path of an executable file, is " + command);
    }
    return errors;
  }

  private boolean isWebhookValid() {
    try {
      URI uri = new URI(webhook);
      return ("http".equalsIgnoreCase(uri.getScheme()) || "https".equalsIgnoreCase(uri.getScheme()))
          && uri.getHost() != null
          && uri.getPort() <= PORT_MAX
          && uri.getUserInfo() == null;
    } catch (URISyntaxException malformed) {
      return false;
    }
  }

  private boolean isCommandValid() {
    try {
      return Files.isRegularFile(Path.of(command)) && Files.isExecutable(Path.of(command));
    } catch (InvalidPathException malformed) {
      return false;
    }
  }

  @Override
  public String toString() {
    return "NotificationSettings[webhook=%s, command=%s]"
        .formatted(webhook.isEmpty() ? "" : "(hidden)", command);
  }
}
