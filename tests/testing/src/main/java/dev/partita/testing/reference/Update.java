package dev.partita.testing.reference;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** An update of UpdateItem. */
public sealed interface Update {

  /** Neither an expression nor attribute updates: only creates a missing item. */
  record Touch() implements Update {}

  /** UpdateExpression. */
  record Expression(UpdateExpression expression) implements Update {}

  /** The legacy AttributeUpdates, by attribute. */
  record Attributes(SortedMap<String, AttributeUpdate> updates) implements Update {
    public Attributes {
      updates = Collections.unmodifiableSortedMap(new TreeMap<>(updates));
    }
  }

  /** One legacy update. Only a DELETE may lack a value. */
  record AttributeUpdate(Action action, Optional<Value> value) {}

  /** The actions of {@link AttributeUpdate}. */
  enum Action {
    PUT,
    ADD,
    DELETE
  }
}
