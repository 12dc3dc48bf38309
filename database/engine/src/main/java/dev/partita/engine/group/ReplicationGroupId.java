package dev.partita.engine.group;

/** Names a replication group of the cluster. Group 0 holds the metadata. */
public record ReplicationGroupId(int value) {}
