package dev.partita.model.api;

/** The status of a global index. */
public enum IndexStatus {
  CREATING,
  UPDATING,
  DELETING,
  ACTIVE
}
