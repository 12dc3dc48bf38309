package dev.partita.backup.transfer;

import dev.partita.model.api.ApiException;
import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;

/** A member that must be the ARN of a table, and not a bare name. */
public record TableArn(String text, String name) {
  public static Slot<TableArn> slot(Slots slots) {
    Slot<String> text = slots.string("TableArn");
    Slot<String> name = slots.tableName("TableArn");
    return input ->
        text.get(input) == null ? null : new TableArn(text.require(input), name.require(input));
  }

  /** The table's name; throws a ValidationException if the member was no ARN. */
  public String checkedName() {
    if (text.equals(name)) {
      throw ApiException.invalidValues("tableArn is not a valid ARN");
    }
    return name;
  }
}
