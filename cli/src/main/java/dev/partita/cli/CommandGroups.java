package dev.partita.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;

/** Lists the subcommands in {@code partita --help} by task. Those of no group come last. */
final class CommandGroups implements IHelpSectionRenderer {
  private static final List<Map.Entry<String, List<String>>> GROUPS =
      List.of(
          Map.entry("Get started", List.of("start", "demo", "sql")),
          Map.entry(
              "Develop and test",
              List.of("accounts", "requests", "advise", "heat", "triggers", "variables", "bench")),
          Map.entry("Move and protect data", List.of("import", "export", "backup", "migrate")),
          Map.entry(
              "Operate", List.of("health", "admin", "cluster", "regions", "dax", "iam", "cert")));

  @Override
  public String render(Help help) {
    Map<String, Help> remaining = new LinkedHashMap<>(help.subcommands());
    StringBuilder text = new StringBuilder();
    for (Map.Entry<String, List<String>> group : GROUPS) {
      Map<String, Help> commands = new LinkedHashMap<>();
      for (String name : group.getValue()) {
        Help command = remaining.remove(name);
        if (command != null) {
          commands.put(name, command);
        }
      }
      text.append(list(help, group.getKey(), commands));
    }
    return text.append(list(help, "Other", remaining)).toString();
  }

  private static String list(Help help, String heading, Map<String, Help> commands) {
    return commands.isEmpty()
        ? ""
        : help.createHeading("%n%s:%n", heading) + help.commandList(commands);
  }
}
