package dev.partita.testing.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Why a transaction is cancelled: a reason, or none, for each of its actions. */
final class CancellationReasons {
  private CancellationReasons() {}

  static List<Optional<Json.ObjectOf>> firstOnly(List<Optional<Json.ObjectOf>> reasons) {
    List<Optional<Json.ObjectOf>> first = new ArrayList<>();
    boolean found = false;
    for (Optional<Json.ObjectOf> reason : reasons) {
      first.add(found ? Optional.empty() : reason);
      found |= reason.isPresent();
    }
    return first;
  }

  static RefusedException cancelled(List<Optional<Json.ObjectOf>> reasons) {
    List<Json> all = new ArrayList<>();
    List<String> codes = new ArrayList<>();
    for (Optional<Json.ObjectOf> reason : reasons) {
      Json.ObjectOf one = reason.orElse(Json.object("Code", Json.text("None")));
      all.add(one);
      codes.add(one.text("Code").orElseThrow());
    }
    return new RefusedException(
        "TransactionCanceledException",
        "Transaction cancelled, please refer cancellation reasons for specific reasons ["
            + String.join(", ", codes)
            + "]",
        Json.object("CancellationReasons", new Json.ArrayOf(all)));
  }
}
