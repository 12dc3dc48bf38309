package dev.partita.junit;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/**
 * The arguments that follow from a {@link PartitaWorker}.
 *
 * @param options of {@code partita start}
 * @param template empty for none
 * @param triggers more options of {@code partita triggers}; null if no handlers run
 */
record WorkerSettings(List<String> options, String template, @Nullable List<String> triggers) {
  static WorkerSettings of(PartitaWorker worker) {
    if (worker.triggers() && worker.template().isEmpty()) {
      throw new ExtensionConfigurationException("@PartitaWorker: triggers needs template");
    }
    if (worker.triggerOptions().length > 0 && !worker.triggers()) {
      throw new ExtensionConfigurationException("@PartitaWorker: triggerOptions needs triggers");
    }
    List<String> options = new ArrayList<>(List.of(worker.options()));
    for (String source : List.of(worker.template(), worker.init())) {
      if (!source.isEmpty()) {
        options.addAll(List.of("--init", source));
      }
    }
    List<String> triggers = worker.triggers() ? List.of(worker.triggerOptions()) : null;
    return new WorkerSettings(List.copyOf(options), worker.template(), triggers);
  }

  String region() {
    return values("--region").stream().findFirst().orElse("us-east-1");
  }

  String defaultAccount() {
    return values("--account-id").stream().findFirst().orElse("000000000000");
  }

  /** The options that every command on the template needs. */
  List<String> naming() {
    List<String> words = new ArrayList<>();
    for (String name : List.of("--table-name", "--parameter")) {
      values(name).forEach(value -> words.add(name + "=" + value));
    }
    return words;
  }

  private List<String> values(String name) {
    List<String> values = new ArrayList<>();
    for (int i = 0; i < options.size(); i++) {
      if (options.get(i).equals(name) && i + 1 < options.size()) {
        values.add(options.get(i + 1));
      } else if (options.get(i).startsWith(name + "=")) {
        values.add(options.get(i).substring(name.length() + 1));
      }
    }
    return values;
  }
}
