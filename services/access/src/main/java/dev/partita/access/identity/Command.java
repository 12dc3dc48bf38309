package dev.partita.access.identity;

import dev.partita.iam.Policy;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * A command of {@code partita iam}.
 *
 * @param changes whether it writes, and therefore runs on the metadata leader
 * @param members the names of its members
 */
public record Command(boolean changes, List<String> members, Action action) {
  /** What a command does. */
  @FunctionalInterface
  public interface Action {
    /** Returns the members of the response. {@code IOException} is about the key file. */
    Map<String, Object> run(Edit edit, Members members) throws CommandException, IOException;
  }

  /** A command that only reads. */
  public static Command reading(Action action, String... members) {
    return new Command(/* changes= */ false, List.of(members), action);
  }

  static Command changing(Action action, String... members) {
    return new Command(/* changes= */ true, List.of(members), action);
  }

  /**
   * The commands on stored identities, by name.
   *
   * @param lastUse when this node last verified a key, in milliseconds since 1970; 0 for never
   * @param resourcePolicies those of all regions of the process, each named after its resource
   */
  public static Map<String, Command> all(
      ToLongFunction<String> lastUse, Supplier<Stream<Policy>> resourcePolicies) {
    StoredPolicies stored = new StoredPolicies(resourcePolicies);
    Map<String, Command> commands = new TreeMap<>();
    SetupCommands.addTo(commands, stored);
    UserCommands.addTo(commands, stored);
    new KeyCommands(lastUse).addTo(commands);
    RoleCommands.addTo(commands, stored);
    PolicyCommands.addTo(commands);
    return commands;
  }
}
