package dev.partita.cli.transfer;

import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * A file to import.
 *
 * @param isListed whether the manifest of an export lists it
 * @param records how many it must have, if the manifest says so
 */
record ItemSource(Path file, boolean isListed, OptionalLong records) {
  /** A file without a manifest. */
  ItemSource(Path file) {
    this(file, /* isListed= */ false, OptionalLong.empty());
  }
}
