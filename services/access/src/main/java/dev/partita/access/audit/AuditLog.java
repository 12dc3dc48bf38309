package dev.partita.access.audit;

/** Receives the decisions about requests. */
@FunctionalInterface
public interface AuditLog {
  /** Adds the time and queues the record. Never blocks or throws; may be called by any thread. */
  void record(AuditRecord record);
}
