package dev.partita.backup.transfer;

import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import org.jspecify.annotations.Nullable;

/** A request for one page of jobs. */
public record PageRequest(
    @Nullable TableArn table, @Nullable Integer size, @Nullable String nextToken) {
  public static StructureBinding<PageRequest> bind(
      Slots slots, Slot<TableArn> table, String sizeMember) {
    Slot<Integer> size = slots.integer(sizeMember);
    Slot<String> token = slots.string("NextToken");
    return input -> new PageRequest(table.get(input), size.get(input), token.get(input));
  }
}
