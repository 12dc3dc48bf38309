package dev.partita.model.api;

/** Whether a response contains the size of the item collection. */
public enum ReturnItemCollectionMetrics {
  SIZE,
  NONE
}
