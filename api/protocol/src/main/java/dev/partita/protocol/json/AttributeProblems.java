package dev.partita.protocol.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The errors in the attribute values of one request, and in members that are checked equally late.
 * Keeps the first error of each place, and at most {@value #PROBLEMS_MAX}. Nearly always empty.
 *
 * <p>A place consists of the request's member; if that is a list, the element and the member of the
 * structure in it; and the key in the member (an attribute name, a placeholder or a table).
 */
public final class AttributeProblems {
  /** Longer messages are truncated, because values may be as long as a request. */
  static final int MESSAGE_LENGTH_MAX = 65_536;

  private static final int PROBLEMS_MAX = 100;

  private static final int NO_ELEMENT = -1;

  private List<Problem> found = List.of();
  private String member = "";
  private int element = NO_ELEMENT;
  private String nested = "";
  private @Nullable String key;
  private boolean beyondDepth;

  /** The kind of an error. It decides what AWS adds to the message. */
  public enum Kind {
    /** An attribute name is empty. Reported before all other errors in the same place. */
    EMPTY_NAME,

    /** The content of a value breaks a rule of its type. */
    CONTENT,

    /** A value is nested too deeply. */
    DEPTH,

    /** A value has no type or several. */
    TYPE,

    /** A value is nested beyond {@value AttributeValueReader#LEVELS_COUNTED_MAX} levels. */
    BEYOND_DEPTH,

    /** The request's member itself is invalid. */
    MEMBER
  }

  /**
   * An error.
   *
   * @param member the request's member, such as {@code Item}
   * @param element the index in that member if it is a list, otherwise negative
   * @param nested the member of the structure in that element; empty if there is none
   * @param key the key in that member; null if it is not a map
   * @param message AWS's text
   */
  public record Problem(
      String member, int element, String nested, @Nullable String key, String message, Kind kind) {

    /** Whether some operations put the number of errors before the message. */
    public boolean counted() {
      return switch (kind) {
        case EMPTY_NAME, CONTENT, DEPTH, MEMBER -> true;
        case TYPE, BEYOND_DEPTH -> false;
      };
    }

    /** Whether the error is that a value is nested too deeply. */
    public boolean isAboutDepth() {
      return kind == Kind.DEPTH || kind == Kind.BEYOND_DEPTH;
    }
  }

  void enterMember(String name) {
    member = name;
    element = NO_ELEMENT;
    nested = "";
    key = null;
  }

  /** Moves to the next element of the request's member, which is a list. */
  void enterElement() {
    element++;
    nested = "";
    key = null;
  }

  boolean isInElement() {
    return element != NO_ELEMENT;
  }

  /** Moves to a member of the innermost structure. A later key belongs to this member. */
  void enterNested(String name) {
    if (isInElement()) {
      nested = name;
      key = null;
    }
  }

  void enterKey(String name) {
    key = name;
  }

  void add(String message, Kind kind) {
    beyondDepth |= kind == Kind.BEYOND_DEPTH;
    if (!isKnownHere()) {
      add(new Problem(member, element, nested, key, shortened(message), kind));
    }
  }

  /** Adds an error in the request's member {@code name} itself. */
  public void addLate(String name, String message) {
    add(new Problem(name, NO_ELEMENT, "", null, shortened(message), Kind.MEMBER));
  }

  private static String shortened(String message) {
    return message.length() <= MESSAGE_LENGTH_MAX
        ? message
        : message.substring(0, MESSAGE_LENGTH_MAX);
  }

  private void add(Problem problem) {
    if (found.isEmpty()) {
      found = new ArrayList<>();
    }
    if (found.size() < PROBLEMS_MAX) {
      found.add(problem);
    }
  }

  private boolean isKnownHere() {
    for (Problem problem : found) {
      if (problem.element() == element
          && problem.member().equals(member)
          && problem.nested().equals(nested)
          && Objects.equals(problem.key(), key)) {
        return true;
      }
    }
    return false;
  }

  /** Whether there are no errors. */
  public boolean isEmpty() {
    return found.isEmpty();
  }

  /** All errors in the order of the request. */
  public List<Problem> all() {
    return found;
  }

  /**
   * Whether a value is nested so deeply that AWS uses its older checks for the whole request: see
   * {@code overlay.txt} in the module protocol-model.
   */
  public boolean isBeyondDepth() {
    return beyondDepth;
  }

  /** The error to report for the request's member {@code name}, or null. */
  public @Nullable Problem firstIn(String name) {
    return found.isEmpty() ? null : first(problem -> problem.member().equals(name));
  }

  /** Like {@link #firstIn(String)}, for the element {@code index} of a list. */
  public @Nullable Problem firstIn(String name, int index) {
    return found.isEmpty()
        ? null
        : first(problem -> problem.element() == index && problem.member().equals(name));
  }

  /** Like {@link #firstIn(String, int)}, for the member {@code within} of the structure there. */
  public @Nullable Problem firstIn(String name, int index, String within) {
    return found.isEmpty()
        ? null
        : first(problem ->
            problem.element() == index
                && problem.member().equals(name)
                && problem.nested().equals(within));
  }

  /** The error to report for {@code wantedKey} in the request's member {@code name}, or null. */
  public @Nullable Problem find(String name, @Nullable String wantedKey) {
    return found.isEmpty()
        ? null
        : first(
            problem -> problem.member().equals(name) && Objects.equals(problem.key(), wantedKey));
  }

  private @Nullable Problem first(Predicate<Problem> place) {
    Problem first = null;
    for (Problem problem : found) {
      if (place.test(problem)) {
        if (problem.kind() == Kind.EMPTY_NAME) {
          return problem;
        }
        first = first == null ? problem : first;
      }
    }
    return first;
  }
}
