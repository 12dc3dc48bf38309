package dev.partita.dax.port;

/** Distinguishes a table from earlier tables of the same name. */
public interface TableIdentities {
  /** The identity of a table that does not exist. */
  long NONE = -1;

  /** A number that no other table of this name has had, or {@link #NONE}. Called for each hit. */
  long identity(String tableName);
}
