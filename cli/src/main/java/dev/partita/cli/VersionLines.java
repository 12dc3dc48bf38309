package dev.partita.cli;

import dev.partita.base.Version;
import picocli.CommandLine.IVersionProvider;

/** The output of {@code partita --version}. */
final class VersionLines implements IVersionProvider {
  @Override
  public String[] getVersion() {
    return new String[] {
      "partita " + Version.text(), "Java " + Runtime.version(), "commit " + Version.commit()
    };
  }
}
