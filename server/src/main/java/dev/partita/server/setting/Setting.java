package dev.partita.server.setting;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The definition of a setting whose values are of type {@code T}. Compared by identity: {@link
 * Settings} has the only instances.
 */
public final class Setting<T> {
  private static final String DEFAULT = "{default}";

  private final String fileKey;
  private final Parser<T> parser;
  private final String defaultText;
  private final boolean isCombined;
  private final List<String> optionNames;
  private final String valueLabel;
  private final String help;
  private final String reference;

  private Setting(Builder<T> builder, String reference) {
    this.fileKey = builder.fileKey;
    this.parser = builder.parser;
    this.defaultText = builder.defaultText;
    this.isCombined = builder.isCombined;
    this.optionNames = List.copyOf(builder.optionNames);
    this.valueLabel = builder.valueLabel;
    this.help = builder.help;
    this.reference = reference;
  }

  /** The name in a file: {@code in-memory}. */
  public String fileKey() {
    return fileKey;
  }

  /** The name in the environment: {@code PARTITA_IN_MEMORY}. */
  public String environmentVariable() {
    return "PARTITA_" + fileKey.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  /** The name as an option, {@code --in-memory}, and its aliases; empty if it has no option. */
  public List<String> optionNames() {
    return optionNames;
  }

  public Parser<T> parser() {
    return parser;
  }

  /** The default as a user would write it; empty if the setting is unset by default. */
  public String defaultText() {
    return defaultText;
  }

  /** The parsed default. */
  public T defaultValue() {
    return parser.parse(defaultText);
  }

  /** See {@link Builder#combined}. */
  public boolean isCombined() {
    return isCombined;
  }

  /** The name of the option's value in the help; empty for a flag. */
  public String valueLabel() {
    return valueLabel;
  }

  /** The description of the option, with its default. */
  public String help() {
    if (help.contains(DEFAULT) || defaultText.isEmpty() || valueLabel.isEmpty()) {
      return help.replace(DEFAULT, defaultText);
    }
    return help + " Default: " + defaultText + ".";
  }

  /** The description in docs/reference/configuration.md, in Markdown. */
  public String reference() {
    return reference;
  }

  @Override
  public String toString() {
    return fileKey;
  }

  /** Collects the parts of a definition. */
  static final class Builder<T> {
    private final List<Setting<?>> registry;
    private final String fileKey;
    private final Parser<T> parser;
    private final String defaultText;
    private final List<String> optionNames = new ArrayList<>();
    private boolean isCombined;
    private String valueLabel = "";
    private String help = "";

    Builder(List<Setting<?>> registry, String fileKey, Parser<T> parser, String defaultText) {
      this.registry = registry;
      this.fileKey = fileKey;
      this.parser = parser;
      this.defaultText = defaultText;
    }

    /**
     * Keeps the value out of the {@link SettingMap}: the command line combines it with other
     * settings, for example into a component of the node's configuration.
     */
    Builder<T> combined() {
      isCombined = true;
      return this;
    }

    /**
     * Gives the setting an option with a value.
     *
     * @param help the default replaces <code>{default}</code>, or else is appended
     * @param aliases the option's names in DynamoDB Local
     */
    Builder<T> option(String valueLabel, String help, String... aliases) {
      this.valueLabel = valueLabel;
      this.help = help;
      optionNames.add("--" + fileKey);
      optionNames.addAll(List.of(aliases));
      return this;
    }

    /** Gives the setting an option that means {@code true} if it has no value. */
    Builder<T> flag(String help, String... aliases) {
      return option("", help, aliases);
    }

    /** Completes the definition with its text in the reference, and registers it. */
    Setting<T> reference(String markdown) {
      Setting<T> setting = new Setting<>(this, markdown);
      registry.add(setting);
      return setting;
    }
  }
}
