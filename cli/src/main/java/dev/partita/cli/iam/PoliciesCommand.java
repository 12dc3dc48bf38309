package dev.partita.cli.iam;

import dev.partita.cli.text.Printable;
import dev.partita.client.JsonTree;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code partita iam policies}. */
@Command(
    name = "policies",
    description = "IAM policies for users and roles.",
    synopsisSubcommandLabel = "COMMAND")
final class PoliciesCommand extends IamGroup {
  private static final String NAME = "PolicyName";

  @Command(name = "put", description = "Creates or replaces a policy.")
  int put(
      @Parameters(index = "0", paramLabel = "POLICY") String policy,
      @Parameters(index = "1", paramLabel = "FILE", description = "The document, in JSON.")
          Path file) {
    return run(session ->
        session.show(
            session.change(
                "put-policy", Map.of(NAME, policy, "Document", IamSession.document(file)))));
  }

  @Command(name = "get", description = "Prints the document of a policy.")
  int get(@Parameters(paramLabel = "POLICY") String policy) {
    return run(session -> {
      JsonTree answer = session.ask("get-policy", Map.of(NAME, policy));
      return session.print(answer, Printable.line(answer.get("Document").text()) + "\n");
    });
  }

  @Command(name = "list", description = "Lists the policies, and who has them.")
  int list() {
    return run(session ->
        session.list(session.ask("list-policies", Map.of()), "Policies", NAME, "AttachedTo"));
  }

  @Command(name = "attach", description = "Gives a policy to a user or role.")
  int attach(
      @Parameters(paramLabel = "POLICY") String policy,
      @ArgGroup(multiplicity = "1") Holder holder) {
    return change("attach-policy", members(policy, holder));
  }

  @Command(name = "detach", description = "Takes a policy from a user or role.")
  int detach(
      @Parameters(paramLabel = "POLICY") String policy,
      @ArgGroup(multiplicity = "1") Holder holder) {
    return change("detach-policy", members(policy, holder));
  }

  private static Map<String, Object> members(String policy, Holder holder) {
    Map<String, Object> members = holder.members();
    members.put(NAME, policy);
    return members;
  }

  @Command(name = "delete", description = "Deletes a policy.")
  int delete(@Parameters(paramLabel = "POLICY") String policy) {
    return change("delete-policy", Map.of(NAME, policy));
  }
}
