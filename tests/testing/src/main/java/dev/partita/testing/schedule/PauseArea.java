package dev.partita.testing.schedule;

import java.util.Optional;
import java.util.regex.Pattern;

/** A part of the code that gets pause points. */
public enum PauseArea {
  REPLICATION(
      "org/apache/ratis/(server/(impl|leader|raftlog)|grpc/server)/"
          + "|dev/partita/replication/ratis/"),
  GROUP("dev/partita/engine/group/"),
  PIPELINE("dev/partita/engine/pipeline/"),
  PAGE_CACHE("dev/partita/storage/cache/");

  private final Pattern packages;

  PauseArea(String packages) {
    this.packages = Pattern.compile(packages);
  }

  /** The start of the line that a process prints after a random pause in this area. */
  public String reportPrefix() {
    return "paused in " + this + ": ";
  }

  boolean contains(String className) {
    return packages.matcher(className).lookingAt();
  }

  static Optional<PauseArea> of(String className) {
    for (PauseArea area : values()) {
      if (area.contains(className)) {
        return Optional.of(area);
      }
    }
    return Optional.empty();
  }
}
