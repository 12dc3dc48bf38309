package dev.partita.cli.transfer.schema;

import dev.partita.client.JsonTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates CloudFormation's intrinsic functions and the Serverless Framework's variables, as far
 * as the template and the given parameters allow. Anything else becomes {@link Unresolved}.
 */
final class References {
  /** References can be circular, or expand a small template without bound. */
  private static final int STEPS_MAX = 1_000_000;

  private static final int DEPTH_MAX = 200;
  private static final int TEXT_MAX = 1 << 16;

  /** About the heap for one element or member of a tree. */
  static final int NODE_BYTES = 128;

  /** Matches the innermost variable first. */
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^${}!][^${}]*+)}");

  private static final Pattern FILE = Pattern.compile("file\\(([^)]++)\\)(?::(.*))?");

  /** The value of a variable, whose own references are not resolved yet. */
  private record Referenced(JsonTree value) {}

  private final JsonTree template;
  private final Stack stack;
  private final Project project;
  private final IncludedFiles files;
  private final LongConsumer reserve;
  private final Loops loops;
  private final Map<String, Map<String, JsonTree>> sections = new HashMap<>();
  private final Map<String, Map<String, JsonTree>> expandedSections = new HashMap<>();
  private final boolean serverless;
  private int steps;
  private int depth;

  References(JsonTree template, Stack stack, Project project, IncludedFiles files) {
    this.reserve = project.reserve();
    this.loops = new Loops(this, reserve);
    this.template = template;
    this.stack = stack;
    this.project = project;
    this.files = files;
    this.serverless = template.get("service").isThere() || template.get("resources").isThere();
  }

  /** The value with all references replaced. Members and elements without a value are dropped. */
  JsonTree resolve(JsonTree value) throws IOException {
    descend();
    JsonTree opened = open(value);
    Object resolved =
        switch (opened.value()) {
          case List<?> _ -> elements(opened);
          case Map<?, ?> _ -> object(loops.expand(opened));
          case Loops.Open loop -> loop.collection();
          case null, default -> opened.value();
        };
    depth--;
    reserve.accept(bytes(resolved));
    return new JsonTree(resolved);
  }

  /** Includes the elements, because a function that splits a text does not resolve them. */
  private static long bytes(@Nullable Object value) {
    return switch (value) {
      case String text -> NODE_BYTES + 4L * text.length();
      case Unresolved open -> bytes(open.reference());
      case List<?> list -> NODE_BYTES * (1L + list.size());
      case null, default -> NODE_BYTES;
    };
  }

  /**
   * Evaluates a text with variables, but not the members or elements of the result: those may refer
   * to their neighbours.
   */
  JsonTree open(JsonTree value) throws IOException {
    if (!serverless || !(value.value() instanceof String text)) {
      return value;
    }
    descend();
    Object result = substitute(text, Map.of(), false);
    JsonTree opened =
        result instanceof Referenced(JsonTree inner) ? open(inner) : new JsonTree(result);
    depth--;
    return opened;
  }

  private void descend() throws IOException {
    if (++steps > STEPS_MAX || ++depth > DEPTH_MAX) {
      throw new IOException("the template's references are circular or expand too much");
    }
  }

  /** The members of a section such as Resources, with its loops expanded. */
  Map<String, JsonTree> expanded(String name) throws IOException {
    Map<String, JsonTree> members = expandedSections.get(name);
    if (members == null) {
      members = loops.expand(new JsonTree(section(name)));
      expandedSections.put(name, members);
    }
    return members;
  }

  private List<Object> elements(JsonTree list) throws IOException {
    List<Object> elements = new ArrayList<>();
    for (JsonTree element : list.elements()) {
      Object resolved = resolve(element).value();
      if (resolved != null) {
        elements.add(resolved);
      }
    }
    return elements;
  }

  private @Nullable Object object(Map<String, JsonTree> members) throws IOException {
    Map<String, Object> resolved = new LinkedHashMap<>();
    for (Map.Entry<String, JsonTree> member : members.entrySet()) {
      String name = member.getKey();
      if (members.size() == 1 && name.matches("Ref|Condition|Fn::.*")) {
        return function(name, member.getValue());
      }
      reserve.accept(4L * name.length());
      Object value = resolve(member.getValue()).value();
      if (value != null) {
        resolved.put(name, value);
      }
    }
    return resolved;
  }

  /** The value of a condition: a boolean, or unresolved. */
  Object condition(String name) throws IOException {
    Object value = resolve(new JsonTree(expanded("Conditions").get(name))).value();
    return value instanceof Boolean || value instanceof Unresolved
        ? value
        : new Unresolved("condition " + name);
  }

  /**
   * A top-level section of CloudFormation. The Serverless Framework merges a list of templates, any
   * part of which may be a variable.
   */
  private Map<String, JsonTree> section(String name) throws IOException {
    Map<String, JsonTree> merged = sections.get(name);
    if (merged != null) {
      return merged;
    }
    merged = new LinkedHashMap<>();
    JsonTree resources = open(template.get("resources"));
    List<JsonTree> parts =
        new ArrayList<>(
            resources.value() instanceof List<?> ? resources.elements() : List.of(resources));
    parts.add(template);
    for (JsonTree part : parts) {
      JsonTree whole = requireMap("resources", open(part));
      JsonTree section = open(whole.get(name));
      if (name.equals("Resources")) {
        requireMap(name, section);
        // Serverless templates keep anchors and variables at their top level.
        if (!serverless || !part.equals(template)) {
          Template.refuseMisplacedTables(whole);
          Template.refuseMisplacedTables(whole.get("Outputs"));
        }
      }
      for (Map.Entry<String, JsonTree> member : section.members().entrySet()) {
        merged.put(
            member.getKey(), merge(new JsonTree(merged.get(member.getKey())), member.getValue()));
      }
    }
    sections.put(name, merged);
    return merged;
  }

  static JsonTree requireMap(String name, JsonTree value) throws IOException {
    if (value.value() instanceof Unresolved open) {
      throw TableSettings.unresolved(name, open);
    }
    if (value.isThere() && !(value.value() instanceof Map<?, ?>)) {
      throw new IOException(name + " must be a map");
    }
    return value;
  }

  private JsonTree merge(JsonTree earlier, JsonTree later) throws IOException {
    if (!earlier.isThere()) {
      return later;
    }
    Map<String, JsonTree> members = open(earlier).members();
    JsonTree added = open(later);
    if (members.isEmpty() || !(added.value() instanceof Map<?, ?>)) {
      return later;
    }
    descend();
    for (Map.Entry<String, JsonTree> member : added.members().entrySet()) {
      members.put(
          member.getKey(), merge(new JsonTree(members.get(member.getKey())), member.getValue()));
    }
    depth--;
    return new JsonTree(members);
  }

  /** The value at a path of members. */
  private JsonTree find(JsonTree root, List<String> path) throws IOException {
    JsonTree value = root;
    for (String member : path) {
      JsonTree opened = open(value);
      if (opened.value() instanceof Unresolved unknown) {
        return new JsonTree(unknown.exists() ? unknown : null);
      }
      value = opened.get(member);
    }
    return value;
  }

  private @Nullable Object function(String name, JsonTree argument) throws IOException {
    List<JsonTree> arguments = argument.elements();
    return switch (name) {
      case "Ref" -> argument.is("AWS::NoValue") ? null : parameter(resolve(argument).text());
      case "Condition" -> condition(resolve(argument).text());
      case "Fn::Sub" ->
          settled(
              substitute(
                  (arguments.isEmpty() ? argument : at(arguments, 0)).text(),
                  at(arguments, 1).members(),
                  true));
      case "Fn::If" -> {
        Object holds = condition(resolve(at(arguments, 0)).text());
        yield holds instanceof Boolean truth
            ? resolve(at(arguments, truth ? 1 : 2)).value()
            : holds;
      }
      case "Fn::GetAtt" -> parameter(String.join(".", texts(resolve(argument))));
      case "Fn::ImportValue", "Fn::GetStackOutput" -> imported(name, resolve(argument));
      case "Fn::Join",
          "Fn::Split",
          "Fn::Select",
          "Fn::FindInMap",
          "Fn::Equals",
          "Fn::Not",
          "Fn::And",
          "Fn::Or" -> {
        JsonTree resolved = resolve(argument);
        Unresolved open = Unresolved.in(resolved).orElse(null);
        yield open != null ? open : apply(name, resolved.elements());
      }
      default -> new Unresolved(name + " " + argument.json());
    };
  }

  private Object apply(String function, List<JsonTree> arguments) throws IOException {
    String first = at(arguments, 0).text();
    JsonTree second = at(arguments, 1);
    return switch (function) {
      case "Fn::Join" -> {
        List<String> parts = texts(second);
        reserve.accept(2L * first.length() * parts.size());
        yield String.join(first, parts);
      }
      case "Fn::Split" -> {
        reserve.accept((long) NODE_BYTES * second.text().length());
        yield List.of(second.text().split(Pattern.quote(first), -1));
      }
      case "Fn::Select" -> {
        List<?> from = second.value() instanceof List<?> list ? list : texts(second);
        yield first.matches("[0-9]{1,9}") && Integer.parseInt(first) < from.size()
            ? from.get(Integer.parseInt(first))
            : new Unresolved(function + " " + new JsonTree(arguments).json());
      }
      case "Fn::Equals" -> second.is(first);
      case "Fn::Not" -> !first.equals("true");
      case "Fn::And" -> arguments.stream().allMatch(argument -> argument.is("true"));
      case "Fn::Or" -> arguments.stream().anyMatch(argument -> argument.is("true"));
      default -> {
        Object found =
            resolve(
                    find(
                        new JsonTree(section("Mappings")),
                        List.of(first, second.text(), at(arguments, 2).text())))
                .value();
        yield found != null
            ? found
            : new Unresolved(function + " " + new JsonTree(arguments).json());
      }
    };
  }

  /** The elements of a list. A parameter of type CommaDelimitedList is text. */
  static List<String> texts(JsonTree list) {
    return list.value() instanceof String text
        ? Stream.of(text.split(",", -1)).map(String::strip).toList()
        : list.elements().stream().map(JsonTree::text).toList();
  }

  private static JsonTree at(List<JsonTree> arguments, int index) {
    return index < arguments.size() ? arguments.get(index) : new JsonTree(null);
  }

  private @Nullable Object settled(@Nullable Object value) throws IOException {
    return value instanceof Referenced(JsonTree inner) ? resolve(inner).value() : value;
  }

  /** An output of another stack. */
  private Object imported(String function, JsonTree argument) throws IOException {
    Unresolved open = Unresolved.in(argument).orElse(null);
    if (open != null) {
      return open;
    }
    boolean isExport = function.equals("Fn::ImportValue");
    String stackName = argument.get("StackName").text();
    String output = argument.get("OutputName").text();
    String name = isExport ? argument.text() : stackName + "." + output;
    Object value = project.parameter(name);
    if (value == null) {
      value = isExport ? project.exported(name) : project.output(stackName, output);
    }
    return value != null ? value : new Unresolved(name);
  }

  /** The value of a parameter, a resource, or an attribute such as {@code Orders.Arn}. */
  private Object parameter(String name) throws IOException {
    Object value = stack.passed(name);
    if (value == null || value instanceof Unresolved) {
      String given = project.parameter(name);
      value = given == null ? value : given;
    }
    Deployment deployment = project.deployment();
    if (value == null && deployment != null) {
      value = deployment.pseudoParameter(name);
    }
    if (value == null && name.equals("AWS::StackName")) {
      value = stack.origin().name();
    }
    if (value == null) {
      value = resolve(find(new JsonTree(section("Parameters")), List.of(name, "Default"))).value();
    }
    if (value == null) {
      value = stack.reference(name);
    }
    return value != null ? value : new Unresolved(name);
  }

  /** Replaces each {@code ${...}}. A text that is one variable takes its value, of any type. */
  private Object substitute(String text, Map<String, JsonTree> local, boolean isSub)
      throws IOException {
    String result = text;
    for (Matcher variable = VARIABLE.matcher(result); variable.find(); variable.reset(result)) {
      String name = variable.group(1).strip();
      Object value;
      if (local.containsKey(name)) {
        value = resolve(local.get(name)).value();
      } else {
        boolean isParameter = name.startsWith("AWS::") || (isSub && name.matches("[^:(]*+"));
        value = isParameter ? parameter(name) : variable(name);
      }
      boolean isWhole = variable.group().length() == result.length();
      value = isWhole ? value : settled(value);
      if (value == null || value instanceof Unresolved) {
        return value == null ? new Unresolved(name) : value;
      }
      if (isWhole) {
        return value;
      }
      String inserted = new JsonTree(value).text();
      result =
          result.substring(0, variable.start())
              + (isSub ? inserted.replace("${", "${!") : inserted)
              + result.substring(variable.end());
      reserve.accept(result.length());
      if (result.length() > TEXT_MAX || ++steps > STEPS_MAX) {
        throw new IOException("the template's references are circular or expand too much");
      }
    }
    // Fn::Sub writes a literal, such as a variable of a policy, as ${!name}.
    return isSub ? result.replace("${!", "${") : result;
  }

  /** Evaluates a variable of the Serverless Framework, such as {@code opt:stage, 'dev'}. */
  private Object variable(String expression) throws IOException {
    String[] alternatives = expression.split(",", -1);
    for (int index = 0; index < alternatives.length; index++) {
      String source = alternatives[index].strip();
      Object value = project.parameter(source);
      if (value == null) {
        value = source(source, index > 0);
      }
      if (value != null) {
        return value;
      }
    }
    return new Unresolved(alternatives[0].strip());
  }

  private @Nullable Object source(String source, boolean isFallback) throws IOException {
    if (source.matches("'.*'|\".*\"")) {
      return source.substring(1, source.length() - 1);
    }
    if (source.equals("sls:stage")) {
      return variable("opt:stage, self:provider.stage");
    }
    if (source.equals("aws:region")) {
      Object region = settled(variable("opt:region, self:provider.region"));
      return region instanceof Unresolved ? parameter("AWS::Region") : region;
    }
    if (source.equals("aws:accountId")) {
      Object account = parameter("AWS::AccountId");
      return account instanceof Unresolved ? null : account;
    }
    if (source.startsWith("param:")) {
      return stageParameter(source.substring("param:".length()));
    }
    Matcher file = FILE.matcher(source);
    if (file.matches()) {
      JsonTree content = files.read(file.group(1).strip().replaceAll("^['\"]|['\"]$", ""));
      return referenced(find(content, path(Objects.requireNonNullElse(file.group(2), ""))));
    }
    if (!source.startsWith("self:")) {
      // A fallback that was itself a variable has been replaced by its value.
      return isFallback && !source.contains(":") ? source : null;
    }
    JsonTree value = find(template, path(source.substring("self:".length())));
    if (source.equals("self:provider.stage") && !value.isThere()) {
      return variable("opt:stage, 'dev'");
    }
    boolean named = source.equals("self:service") && value.get("name").isThere();
    return referenced(named ? value.get("name") : value);
  }

  /** Version 3 of the Serverless Framework has these in params, and version 4 in stages. */
  private @Nullable Object stageParameter(String name) throws IOException {
    if (!template.get("stages").isThere() && !template.get("params").isThere()) {
      return null;
    }
    Object stage = settled(variable("sls:stage"));
    if (stage instanceof Unresolved) {
      return stage;
    }
    for (String scope : List.of(new JsonTree(stage).text(), "default")) {
      for (List<String> path :
          List.of(List.of("stages", scope, "params", name), List.of("params", scope, name))) {
        JsonTree value = find(template, path);
        if (value.isThere()) {
          return new Referenced(value);
        }
      }
    }
    return null;
  }

  private static List<String> path(String address) {
    return address.isEmpty() ? List.of() : List.of(address.split("\\.", -1));
  }

  private static @Nullable Referenced referenced(JsonTree value) {
    return value.isThere() ? new Referenced(value) : null;
  }
}
