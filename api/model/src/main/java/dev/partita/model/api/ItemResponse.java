package dev.partita.model.api;

import dev.partita.model.Item;
import org.jspecify.annotations.Nullable;

/** The item read by one part of a transaction; null if it does not exist. */
public record ItemResponse(@Nullable Item item) {}
