package dev.partita.cli.transfer.schema;

import dev.partita.client.JsonTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

  /** Matches the innermost variable first. */
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^${}!][^${}]*+)}");

  private final JsonTree template;
  private final Map<String, String> parameters;
  private final Set<String> used;
  private final boolean serverless;
  private int steps;
  private int depth;

  /** Adds the names of the parameters that it looks up to {@code used}. */
  References(JsonTree template, Map<String, String> parameters, Set<String> used) {
    this.template = template;
    this.parameters = parameters;
    this.used = used;
    this.serverless = template.get("service").isThere() || template.get("resources").isThere();
  }

  /** The value with all references replaced. Members and elements without a value are dropped. */
  JsonTree resolve(JsonTree value) throws IOException {
    if (++steps > STEPS_MAX || ++depth > DEPTH_MAX) {
      throw new IOException("the template's references are circular or expand too much");
    }
    Object resolved =
        switch (value.value()) {
          case String text when serverless -> substitute(text, Map.of(), false);
          case List<?> _ -> elements(value);
          case Map<?, ?> _ -> object(value.members());
          case null, default -> value.value();
        };
    depth--;
    return new JsonTree(resolved);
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
      Object value = resolve(member.getValue()).value();
      if (value != null) {
        resolved.put(name, value);
      }
    }
    return resolved;
  }

  /** The value of a condition: a boolean, or unresolved. */
  Object condition(String name) throws IOException {
    Object value = resolve(section("Conditions").get(name)).value();
    return value instanceof Boolean || value instanceof Unresolved
        ? value
        : new Unresolved("condition " + name);
  }

  /** A top-level section of CloudFormation. */
  private JsonTree section(String name) {
    return (serverless ? template.get("resources") : template).get(name);
  }

  private @Nullable Object function(String name, JsonTree argument) throws IOException {
    List<JsonTree> arguments = argument.elements();
    return switch (name) {
      case "Ref" -> argument.is("AWS::NoValue") ? null : parameter(argument.text());
      case "Condition" -> condition(argument.text());
      case "Fn::Sub" ->
          substitute(
              (arguments.isEmpty() ? argument : at(arguments, 0)).text(),
              at(arguments, 1).members(),
              true);
      case "Fn::If" -> {
        Object holds = condition(at(arguments, 0).text());
        yield holds instanceof Boolean truth
            ? resolve(at(arguments, truth ? 1 : 2)).value()
            : holds;
      }
      case "Fn::Join", "Fn::FindInMap", "Fn::Equals", "Fn::Not", "Fn::And", "Fn::Or" -> {
        JsonTree resolved = resolve(argument);
        Unresolved open = Unresolved.in(resolved).orElse(null);
        yield open != null ? open : apply(name, resolved.elements());
      }
      default -> new Unresolved(name + " " + argument.json());
    };
  }

  private Object apply(String function, List<JsonTree> arguments) {
    String first = at(arguments, 0).text();
    JsonTree second = at(arguments, 1);
    return switch (function) {
      case "Fn::Join" ->
          String.join(first, second.elements().stream().map(JsonTree::text).toList());
      case "Fn::Equals" -> second.is(first);
      case "Fn::Not" -> !first.equals("true");
      case "Fn::And" -> arguments.stream().allMatch(argument -> argument.is("true"));
      case "Fn::Or" -> arguments.stream().anyMatch(argument -> argument.is("true"));
      default -> {
        Object found =
            section("Mappings").get(first).get(second.text()).get(at(arguments, 2).text()).value();
        yield found != null
            ? found
            : new Unresolved(function + " " + new JsonTree(arguments).json());
      }
    };
  }

  private static JsonTree at(List<JsonTree> arguments, int index) {
    return index < arguments.size() ? arguments.get(index) : new JsonTree(null);
  }

  private Object parameter(String name) {
    used.add(name);
    Object value = parameters.get(name);
    if (value == null) {
      value = section("Parameters").get(name).get("Default").value();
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
        boolean isParameter = !name.contains(":") || name.startsWith("AWS::");
        value = isSub && isParameter ? parameter(name) : variable(name);
      }
      if (value == null || value instanceof Unresolved) {
        return value == null ? new Unresolved(name) : value;
      }
      if (variable.group().length() == result.length()) {
        return value;
      }
      result =
          result.substring(0, variable.start())
              + new JsonTree(value).text()
              + result.substring(variable.end());
      if (result.length() > TEXT_MAX || ++steps > STEPS_MAX) {
        throw new IOException("the template's references are circular or expand too much");
      }
    }
    return result;
  }

  /** Evaluates a variable of the Serverless Framework, such as {@code opt:stage, 'dev'}. */
  private Object variable(String expression) throws IOException {
    String[] alternatives = expression.split(",", -1);
    for (int index = 0; index < alternatives.length; index++) {
      String source = alternatives[index].strip();
      used.add(source);
      Object value = parameters.get(source);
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
    if (!source.startsWith("self:")) {
      // A fallback that was itself a variable has been replaced by its value.
      return isFallback && !source.contains(":") ? source : null;
    }
    JsonTree value = template;
    for (String member : source.substring("self:".length()).split("\\.", -1)) {
      value = value.get(member);
    }
    if (source.equals("self:provider.stage") && !value.isThere()) {
      return variable("opt:stage, 'dev'");
    }
    boolean named = source.equals("self:service") && value.get("name").isThere();
    return resolve(named ? value.get("name") : value).value();
  }
}
