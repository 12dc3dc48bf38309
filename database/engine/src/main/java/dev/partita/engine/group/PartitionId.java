package dev.partita.engine.group;

/** The permanent id of a partition; never reused. */
public record PartitionId(long value) {}
