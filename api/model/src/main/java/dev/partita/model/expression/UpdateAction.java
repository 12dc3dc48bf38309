package dev.partita.model.expression;

import dev.partita.base.Bytes;
import dev.partita.model.AttributeValue;
import dev.partita.model.DecimalNumber;
import dev.partita.model.ItemSizes;
import dev.partita.model.SetMembers;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A change to the value at one path. */
sealed interface UpdateAction {

  /**
   * The new value, or null for none.
   *
   * @param current the old value, or null
   * @param old the item before the update
   */
  @Nullable AttributeValue apply(@Nullable AttributeValue current, EvaluatedItem old);

  /**
   * Sets a value.
   *
   * @param level how deeply the path is nested
   */
  record Put(UpdateValue value, int level) implements UpdateAction {
    @Override
    public AttributeValue apply(@Nullable AttributeValue current, EvaluatedItem old) {
      AttributeValue result = value.evaluate(old);
      old.lookThrough(old.sizeOf(result));
      if (ItemSizes.levels(result) + level - 1 > ItemSizes.LEVELS_MAX) {
        throw new ExpressionException("Nesting Levels have exceeded supported limits");
      }
      return result;
    }
  }

  /** Removes the value, if any. */
  record Remove() implements UpdateAction {
    @Override
    public @Nullable AttributeValue apply(@Nullable AttributeValue current, EvaluatedItem old) {
      return null;
    }
  }

  /**
   * Adds to a number or set. If there is no value, sets the operand.
   *
   * @param legacy for AttributeUpdates, which can also add to lists and has different messages
   */
  record Add(AttributeValue operand, boolean legacy) implements UpdateAction {
    @Override
    public AttributeValue apply(@Nullable AttributeValue current, EvaluatedItem old) {
      if (current == null) {
        return operand;
      }
      if (current instanceof AttributeValue.NumberValue(DecimalNumber augend)
          && operand instanceof AttributeValue.NumberValue(DecimalNumber addend)) {
        return UpdateValue.sum(augend, addend, false);
      }
      if (current instanceof AttributeValue.StringSetValue(Set<String> before)
          && operand instanceof AttributeValue.StringSetValue(Set<String> more)) {
        return new AttributeValue.StringSetValue(SetMembers.ofStrings(union(before, more)));
      }
      if (current instanceof AttributeValue.NumberSetValue(Set<DecimalNumber> before)
          && operand instanceof AttributeValue.NumberSetValue(Set<DecimalNumber> more)) {
        return new AttributeValue.NumberSetValue(SetMembers.ofNumbers(union(before, more)));
      }
      if (current instanceof AttributeValue.BinarySetValue(Set<Bytes> before)
          && operand instanceof AttributeValue.BinarySetValue(Set<Bytes> more)) {
        return new AttributeValue.BinarySetValue(SetMembers.ofBinaries(union(before, more)));
      }
      if (legacy
          && current instanceof AttributeValue.ListValue(List<AttributeValue> before)
          && operand instanceof AttributeValue.ListValue(List<AttributeValue> more)) {
        List<AttributeValue> both = new ArrayList<>(before);
        both.addAll(more);
        return new AttributeValue.ListValue(both);
      }
      throw mismatch(legacy);
    }

    private static <T> Set<T> union(Set<T> before, Set<T> more) {
      Set<T> all = new LinkedHashSet<>(before);
      all.addAll(more);
      return all;
    }
  }

  /**
   * Removes elements from a set. If the set becomes empty, removes the attribute.
   *
   * @param legacy for AttributeUpdates, which has different messages
   */
  record Delete(AttributeValue operand, boolean legacy) implements UpdateAction {
    @Override
    public @Nullable AttributeValue apply(@Nullable AttributeValue current, EvaluatedItem old) {
      if (current == null) {
        return null;
      }
      if (current instanceof AttributeValue.StringSetValue(Set<String> before)
          && operand instanceof AttributeValue.StringSetValue(Set<String> less)) {
        Set<String> rest = difference(before, less);
        return rest.isEmpty()
            ? null
            : new AttributeValue.StringSetValue(SetMembers.ofStrings(rest));
      }
      if (current instanceof AttributeValue.NumberSetValue(Set<DecimalNumber> before)
          && operand instanceof AttributeValue.NumberSetValue(Set<DecimalNumber> less)) {
        Set<DecimalNumber> rest = difference(before, less);
        return rest.isEmpty()
            ? null
            : new AttributeValue.NumberSetValue(SetMembers.ofNumbers(rest));
      }
      if (current instanceof AttributeValue.BinarySetValue(Set<Bytes> before)
          && operand instanceof AttributeValue.BinarySetValue(Set<Bytes> less)) {
        Set<Bytes> rest = difference(before, less);
        return rest.isEmpty()
            ? null
            : new AttributeValue.BinarySetValue(SetMembers.ofBinaries(rest));
      }
      throw mismatch(legacy);
    }

    private static <T> Set<T> difference(Set<T> before, Set<T> less) {
      Set<T> rest = new LinkedHashSet<>(before);
      rest.removeAll(less);
      return rest;
    }
  }

  private static ExpressionException mismatch(boolean legacy) {
    return legacy
        ? new ExpressionException("Type mismatch for attribute to update")
        : UpdateValue.incorrectType();
  }
}
