package dev.partita.cli;

/**
 * The main class of {@code java -jar partita.jar}. The build compiles the copy in that jar for Java
 * 8, so that an old Java can report which version is needed. The launcher checks the version
 * itself.
 */
final class JarMain {
  private static final int VERSION_MIN = 25;

  private JarMain() {}

  public static void main(String[] arguments) {
    String error = versionError(System.getProperty("java.specification.version"));
    if (!error.isEmpty()) {
      System.err.println(error);
      System.exit(1);
    }
    PartitaCommand.main(arguments);
  }

  /** The message for a version such as 1.8 or 17; empty if it can run the program. */
  static String versionError(String specificationVersion) {
    int version = Integer.parseInt(specificationVersion.replaceFirst("^1\\.", ""));
    if (version >= VERSION_MIN) {
      return "";
    }
    return String.format(
        "partita: this is Java %s; %s or newer is needed. Install one (https://adoptium.net), or"
            + " run bin/partita, which searches for it",
        version, VERSION_MIN);
  }
}
