package dev.partita.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSupplier;

/**
 * A profile in AWS's shared configuration files. Only what the profile names is contacted: there is
 * no fallback to the instance metadata service.
 */
public final class AwsProfile {
  private final ProfileFileSupplier files;
  private final Profile profile;

  private AwsProfile(ProfileFileSupplier files, Profile profile) {
    this.files = files;
    this.profile = profile;
  }

  /**
   * Looks for a profile in the files that these variables name, or in {@code ~/.aws}.
   *
   * @throws IOException if a file is invalid
   */
  public static Optional<AwsProfile> find(String name, Map<String, String> environment)
      throws IOException {
    String home = environment.getOrDefault("HOME", environment.getOrDefault("USERPROFILE", ""));
    List<ProfileFileSupplier> found = new ArrayList<>();
    try {
      for (boolean keys : new boolean[] {true, false}) {
        String given = environment.get(keys ? "AWS_SHARED_CREDENTIALS_FILE" : "AWS_CONFIG_FILE");
        if (given == null && home.isEmpty()) {
          continue;
        }
        String usual = keys ? "~/.aws/credentials" : "~/.aws/config";
        String path = given == null ? usual : given;
        Path file = Path.of(path.startsWith("~/") ? home + path.substring(1) : path);
        if (Files.isRegularFile(file)) {
          found.add(
              ProfileFileSupplier.reloadWhenModified(
                  file, keys ? ProfileFile.Type.CREDENTIALS : ProfileFile.Type.CONFIGURATION));
        }
      }
      if (found.isEmpty()) {
        return Optional.empty();
      }
      ProfileFileSupplier files =
          ProfileFileSupplier.aggregate(found.toArray(ProfileFileSupplier[]::new));
      return files.get().profile(name).map(profile -> new AwsProfile(files, profile));
    } catch (RuntimeException invalid) {
      throw new IOException("failed to read the AWS profiles: " + invalid.getMessage(), invalid);
    }
  }

  /** A setting of the profile, such as {@code region}. */
  public Optional<String> setting(String name) {
    return profile.property(name).filter(value -> !value.isEmpty());
  }

  /**
   * The endpoint in the profile's {@code services} section, or else its own.
   *
   * @throws IOException if it names a section that does not exist
   */
  public Optional<String> dynamoDbEndpoint() throws IOException {
    Optional<String> services = setting("services");
    Optional<Profile> section = services.flatMap(name -> files.get().getSection("services", name));
    if (services.isPresent() && section.isEmpty()) {
      throw new IOException(
          "the AWS profile %s needs the missing section [services %s]"
              .formatted(profile.name(), services.get()));
    }
    return section
        .flatMap(found -> found.property("dynamodb.endpoint_url"))
        .filter(address -> !address.isEmpty())
        .or(() -> setting("endpoint_url"));
  }

  /**
   * The profile's keys. They are renewed before they expire, and when the files change.
   *
   * @param region for the service that issues keys, if the profile assumes a role or signs in
   */
  public Credentials credentials(String region) throws IOException {
    boolean signsIn = setting("login_session").isPresent();
    if (signsIn || setting("role_arn").isPresent()) {
      // Without a region, the SDK would ask the instance metadata service for one.
      System.getProperties().putIfAbsent("aws.region", region);
    }
    boolean sso = setting("sso_session").or(() -> setting("sso_start_url")).isPresent();
    String login = sso ? "aws sso login" : signsIn ? "aws login" : "";
    return SdkCredentials.renewing(
        ProfileCredentialsProvider.builder().profileFile(files).profileName(profile.name()).build(),
        failed ->
            "failed to get the keys of AWS profile %s: %s%s"
                .formatted(
                    profile.name(),
                    failed.getMessage(),
                    login.isEmpty() ? "" : "; run " + login + " --profile " + profile.name()));
  }

  /**
   * The keys of the SDK's default chain, which ends at the instance metadata service.
   *
   * @param region for STS, if a role is assumed
   */
  public static Credentials defaultChain(String region) throws IOException {
    System.getProperties().putIfAbsent("aws.region", region);
    return SdkCredentials.renewing(
            DefaultCredentialsProvider.builder().build(),
            failed -> "found no AWS keys: " + failed.getMessage())
        .withSource("the default credential chain");
  }
}
