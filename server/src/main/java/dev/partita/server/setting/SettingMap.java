package dev.partita.server.setting;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** The value of every setting that is not {@linkplain Setting#isCombined combined}. Immutable. */
public final class SettingMap {
  /** The defaults. */
  public static final SettingMap DEFAULT = defaults();

  private final Map<Setting<?>, Object> values;

  private SettingMap(Map<Setting<?>, Object> values) {
    this.values = values;
  }

  private static SettingMap defaults() {
    Map<Setting<?>, Object> values = new LinkedHashMap<>();
    for (Setting<?> setting : Settings.all()) {
      if (!setting.isCombined()) {
        values.put(setting, setting.defaultValue());
      }
    }
    return new SettingMap(values);
  }

  /**
   * The value of a setting.
   *
   * @throws IllegalArgumentException if the setting is combined
   */
  @SuppressWarnings("unchecked") // every value has the type of its setting
  public <T> T get(Setting<T> setting) {
    requireNotCombined(setting);
    return (T) Objects.requireNonNull(values.get(setting), setting.fileKey());
  }

  /**
   * A copy with another value of a setting.
   *
   * @throws IllegalArgumentException if the setting is combined
   */
  public <T> SettingMap with(Setting<T> setting, T value) {
    requireNotCombined(setting);
    Map<Setting<?>, Object> changed = new LinkedHashMap<>(values);
    changed.put(setting, Objects.requireNonNull(value, setting.fileKey()));
    return new SettingMap(changed);
  }

  private static void requireNotCombined(Setting<?> setting) {
    if (setting.isCombined()) {
      throw new IllegalArgumentException(
          setting + " is combined with other settings; use its method of NodeConfiguration");
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SettingMap map && values.equals(map.values);
  }

  @Override
  public int hashCode() {
    return values.hashCode();
  }

  @Override
  public String toString() {
    return values.toString();
  }
}
