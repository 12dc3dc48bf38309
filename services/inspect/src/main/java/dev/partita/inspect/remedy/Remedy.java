package dev.partita.inspect.remedy;

import java.util.List;

/** A table or index to read, and the recorded reads rewritten for it. */
public record Remedy(Target target, List<Rewrite> rewrites) {}
