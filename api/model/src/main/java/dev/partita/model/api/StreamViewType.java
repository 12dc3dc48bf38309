package dev.partita.model.api;

/** What a stream's records contain in addition to the keys. */
public enum StreamViewType {
  NEW_IMAGE,
  OLD_IMAGE,
  NEW_AND_OLD_IMAGES,
  KEYS_ONLY
}
