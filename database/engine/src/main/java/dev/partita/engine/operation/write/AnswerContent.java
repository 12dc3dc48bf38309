package dev.partita.engine.operation.write;

import dev.partita.engine.group.Images;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.operation.ConsumedCapacities;
import dev.partita.model.api.ReturnConsumedCapacity;
import dev.partita.model.api.ReturnValue;
import dev.partita.model.api.ReturnValuesOnConditionCheckFailure;
import org.jspecify.annotations.Nullable;

/**
 * What the answer to a write is made of besides sizes. Only that comes back if the group's leader
 * is another node.
 *
 * @param images the items that it shows
 * @param units whether it says what the write used: on indexes that depends on both items
 */
public record AnswerContent(Images images, boolean units) {
  /** Sizes suffice. */
  static final AnswerContent SIZES = new AnswerContent(Images.NONE, false);

  /** What the parameters of a request ask for. */
  public static AnswerContent of(
      @Nullable ReturnValue values,
      @Nullable ReturnConsumedCapacity capacity,
      @Nullable ReturnValuesOnConditionCheckFailure onFailure) {
    boolean before = values == ReturnValue.ALL_OLD || values == ReturnValue.UPDATED_OLD;
    boolean after = values == ReturnValue.ALL_NEW || values == ReturnValue.UPDATED_NEW;
    boolean refusing = onFailure == ReturnValuesOnConditionCheckFailure.ALL_OLD;
    boolean units = ConsumedCapacities.isAsked(capacity);
    return before || after || refusing || units
        ? new AnswerContent(new Images(before, after, refusing), units)
        : SIZES;
  }

  Images images(TableDescriptor table) {
    return units && !table.indexes().isEmpty() ? new Images(true, true, images.refusing()) : images;
  }
}
