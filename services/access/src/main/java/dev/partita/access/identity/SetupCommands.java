package dev.partita.access.identity;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** The mode, the administrator and the metrics tokens. */
public final class SetupCommands {
  /** Raises the mode and never lowers it. Only nodes send it. */
  public static final Command RAISE_MODE =
      Command.changing(
          (edit, members) -> setMode(edit, mode(members).atLeast(edit.before().mode())), "Mode");

  /** Replaces the administrator's keys by a given one. Only nodes send it. */
  public static final Command RESET = Command.changing(SetupCommands::reset, "Credentials");

  private static final int TOKENS_MAX = 20;
  private static final int SESSION_KEY_BYTES = 32;

  private SetupCommands() {}

  static void addTo(Map<String, Command> commands, StoredPolicies stored) {
    commands.put(
        "set-mode",
        Command.changing((edit, members) -> chooseMode(edit, mode(members), stored), "Mode"));
    commands.put("create-metrics-token", Command.changing(SetupCommands::createToken, "TokenName"));
    commands.put("delete-metrics-token", Command.changing(SetupCommands::deleteToken, "TokenName"));
    commands.put("list-metrics-tokens", Command.reading((edit, _) -> listTokens(edit)));
  }

  /** How many users, roles, policies and keys there are. */
  public static Map<String, Object> counts(Identities identities) {
    List<User> users = identities.all(User.class);
    return Members.object(
        "Users",
        users.size(),
        "Roles",
        identities.all(Role.class).size(),
        "Policies",
        identities.all(NamedPolicy.class).size(),
        "AccessKeys",
        users.stream().mapToInt(user -> user.keys().size()).sum());
  }

  private static AuthMode mode(Members members) throws CommandException {
    AuthMode mode = AuthMode.of(members.text("Mode"));
    if (mode == null) {
      throw CommandException.invalid("Mode must be open, warn or required");
    }
    return mode;
  }

  /**
   * {@link #RAISE_MODE} has no such check: stored data must open, and closed is safer than open.
   */
  private static Map<String, Object> chooseMode(Edit edit, AuthMode mode, StoredPolicies stored)
      throws CommandException, IOException {
    if (mode == AuthMode.REQUIRED) {
      stored.checkFailingClosed(edit.before());
    }
    return setMode(edit, mode);
  }

  private static Map<String, Object> setMode(Edit edit, AuthMode mode) throws IOException {
    Setup setup = edit.before().setup();
    if (mode != edit.before().mode()) {
      if (setup == null) {
        install(edit, mode, KeyPair.random());
      } else {
        edit.force(new Setup(mode, setup.administratorKeyId(), setup.sealedSessionKey()));
      }
    }
    return Members.object("Mode", mode.text());
  }

  private static Map<String, Object> reset(Edit edit, Members members)
      throws CommandException, IOException {
    KeyPair key = KeyPair.ofCredentialsFile(members.text("Credentials"));
    if (key == null) {
      throw CommandException.invalid("the credentials are malformed");
    }
    Setup setup = edit.before().setup();
    if (setup == null || !setup.administratorKeyId().equals(key.id())) {
      install(edit, edit.before().mode(), key);
    }
    return Members.object();
  }

  /** The new session key also ends all temporary credentials. */
  private static void install(Edit edit, AuthMode mode, KeyPair key) throws IOException {
    User present = edit.before().user(User.ADMINISTRATOR);
    edit.force(
        new User(
            present == null ? edit.newProfile(User.ADMINISTRATOR, "AIDA") : present.profile(),
            /* enabled= */ true,
            List.of(AccessKey.seal(key, edit.ring(), edit.nowMillis()))));
    byte[] sessionKey = RandomText.bytes(SESSION_KEY_BYTES);
    edit.force(new Setup(mode, key.id(), edit.ring().seal(sessionKey, Setup.SESSION_KEY)));
  }

  private static Map<String, Object> createToken(Edit edit, Members members)
      throws CommandException {
    String name = members.name("TokenName");
    String token = HexFormat.of().formatHex(RandomText.bytes(32));
    edit.create(new MetricsToken(name, MetricsToken.hashOf(token), edit.nowMillis()), TOKENS_MAX);
    return Members.object("TokenName", name, "Token", token);
  }

  private static Map<String, Object> deleteToken(Edit edit, Members members)
      throws CommandException {
    String name = members.name("TokenName");
    StoredRecord token = edit.before().find(MetricsToken.PREFIX, name);
    if (token == null) {
      throw CommandException.missing("metrics token", name);
    }
    edit.delete(token);
    return Members.object();
  }

  private static Map<String, Object> listTokens(Edit edit) {
    return Members.object(
        "Tokens",
        edit.before().all(MetricsToken.class).stream()
            .map(token ->
                Members.object(
                    "TokenName", token.name(), "Created", Edit.time(token.createdMillis())))
            .toList());
  }
}
