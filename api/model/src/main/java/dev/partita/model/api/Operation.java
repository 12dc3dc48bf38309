package dev.partita.model.api;

import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;

/**
 * An operation of the API that brings its own requests: it declares their members and responds with
 * {@link AnswerMembers}. A new operation needs only a class that implements this interface and a
 * line in the engine. Only operations that clients call for every item have requests, responses and
 * encoders of their own.
 *
 * @param <R> the typed request; immutable
 */
public interface Operation<R> {

  /** The operation's name in the API. */
  String name();

  /** Whether it changes tables, or what is known of them; only one node of a cluster does that. */
  default boolean changesTables() {
    return false;
  }

  /** Whether it reads items, and so has the metrics and the injected faults of other reads. */
  default boolean readsItems() {
    return false;
  }

  /**
   * Declares which members of its requests the operation uses or refuses. Called once, when the
   * server starts.
   *
   * @return creates the typed request; may throw an {@link ApiException} for rules that the API
   *     model cannot express
   */
  StructureBinding<R> bind(Slots slots);

  /**
   * Carries out {@code request} without blocking, and calls {@code callback} once.
   *
   * @throws ApiException if the request is refused; the callback is not called then
   */
  void execute(R request, ApiCallback callback);

  /** The same, for an operation whose response depends on the request's context. */
  default void execute(RequestContext context, R request, ApiCallback callback) {
    execute(request, callback);
  }
}
