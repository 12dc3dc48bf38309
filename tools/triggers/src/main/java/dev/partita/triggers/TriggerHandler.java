package dev.partita.triggers;

/** Receives the records of a stream. */
@FunctionalInterface
public interface TriggerHandler {

  /**
   * Processes one batch. Called concurrently for several shards, and for as many batches of a shard
   * as the parallelization factor allows. After the delivery timeout, and when the consumer has to
   * stop, the calling thread is interrupted; the shard waits until the call has returned.
   *
   * <p>The same record may be delivered again: after a failure, and after a crash between a
   * delivery and its checkpoint.
   *
   * @return the outcome of the batch
   * @throws Exception if processing failed; the same as returning {@link DeliveryOutcome.Failed}
   */
  DeliveryOutcome handle(StreamBatch batch) throws Exception;
}
