package dev.partita.client.bulk;

/** A put or a delete. */
public interface ItemWrite {
  /** The item in the API's JSON, or its key if it is deleted. */
  byte[] item();

  /** Whether this is a delete. */
  boolean isDeleted();
}
