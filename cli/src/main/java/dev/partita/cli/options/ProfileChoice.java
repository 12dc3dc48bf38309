package dev.partita.cli.options;

import dev.partita.client.AwsProfile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The AWS profile that a command uses.
 *
 * @param isNamed whether an option or a variable names it; otherwise it is {@code default}
 * @param profile empty only if it is not named
 */
public record ProfileChoice(
    Map<String, String> environment, String name, boolean isNamed, Optional<AwsProfile> profile) {

  /**
   * Reads the profile of the option, or else of the variables.
   *
   * @param credentialsFile replaces the shared credentials file for the profile of the option
   * @throws IOException if a file is invalid or a named profile is missing
   */
  public static ProfileChoice find(
      Map<String, String> environment, @Nullable String option, @Nullable Path credentialsFile)
      throws IOException {
    Optional<String> named =
        Optional.ofNullable(option)
            .or(() -> ServerAddress.variable(environment, "AWS_PROFILE"))
            .or(() -> ServerAddress.variable(environment, "AWS_DEFAULT_PROFILE"));
    Map<String, String> files = new HashMap<>(environment);
    if (option != null && credentialsFile != null) {
      files.put("AWS_SHARED_CREDENTIALS_FILE", credentialsFile.toAbsolutePath().toString());
    }
    String name = named.orElse("default");
    Optional<AwsProfile> found = AwsProfile.find(name, files);
    if (found.isEmpty() && named.isPresent()) {
      throw new IOException("there is no AWS profile " + name);
    }
    return new ProfileChoice(environment, name, named.isPresent(), found);
  }

  /** The file of further authorities to trust. */
  public Optional<String> caBundle() {
    return ServerAddress.variable(environment, "AWS_CA_BUNDLE").or(() -> setting("ca_bundle"));
  }

  /** A setting of the profile, such as {@code region}. */
  public Optional<String> setting(String key) {
    return profile.flatMap(found -> found.setting(key));
  }
}
