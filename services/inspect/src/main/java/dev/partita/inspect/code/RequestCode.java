package dev.partita.inspect.code;

import dev.partita.inspect.remedy.Rewrite;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The queries of a rewrite as calls of a low-level client named {@code client}. */
public final class RequestCode {
  private enum Language {
    PYTHON,
    JAVASCRIPT,
    JAVA
  }

  private final Language language;

  private RequestCode(Language language) {
    this.language = language;
  }

  /** The code by language. */
  public static Map<String, String> of(Rewrite rewrite) {
    Map<String, String> code = new LinkedHashMap<>();
    code.put("Python", new RequestCode(Language.PYTHON).program(rewrite));
    code.put("JavaScript", new RequestCode(Language.JAVASCRIPT).program(rewrite));
    code.put("Java", new RequestCode(Language.JAVA).program(rewrite));
    return code;
  }

  private String program(Rewrite rewrite) {
    boolean counts = rewrite.read().projection() == null;
    String requests =
        rewrite.requests().stream().map(this::request).collect(Collectors.joining(",\n"));
    String program =
        switch (language) {
          case PYTHON ->
              """
              requests = [
              %s,
              ]
              %s
              for request in requests:
                  for page in client.get_paginator("query").paginate(**request):
                      %s
              """
                  .formatted(
                      requests,
                      counts ? "count = 0" : "items = []",
                      counts ? "count += page[\"Count\"]" : "items += page[\"Items\"]");
          case JAVASCRIPT ->
              """
              const requests = [
              %s,
              ];
              %s
              for (const request of requests) {
                for await (const page of paginateQuery({ client }, request)) %s
              }
              """
                  .formatted(
                      requests,
                      counts ? "let count = 0;" : "const items = [];",
                      counts ? "count += page.Count;" : "items.push(...page.Items);");
          case JAVA ->
              """
              List<QueryRequest> requests = List.of(
              %s);
              %s
              for (QueryRequest request : requests) {
                for (QueryResponse page : client.queryPaginator(request)) %s
              }
              """
                  .formatted(
                      requests,
                      counts
                          ? "long count = 0;"
                          : "List<Map<String, AttributeValue>> items = new ArrayList<>();",
                      counts ? "count += page.count();" : "items.addAll(page.items());");
        };
    if (rewrite.sortBy().isEmpty()) {
      return program;
    }
    return "%s%s Sort the items by %s, %s.\n"
        .formatted(
            program,
            language == Language.PYTHON ? "#" : "//",
            rewrite.sortBy().stream().map(this::string).collect(Collectors.joining(", ")),
            rewrite.read().isDescending() ? "descending" : "ascending");
  }

  private String request(Map<String, Object> request) {
    StringBuilder text =
        new StringBuilder(language == Language.JAVA ? "  QueryRequest.builder()" : "  {");
    request.forEach((name, value) -> {
      String code =
          value instanceof Map<?, ?> entries
              ? map(
                  entries,
                  name.equals("ExpressionAttributeValues") ? this::attribute : this::scalar)
              : scalar(value);
      text.append(
          switch (language) {
            case PYTHON -> "\n    \"%s\": %s,".formatted(name, code);
            case JAVASCRIPT -> "\n    %s: %s,".formatted(name, code);
            case JAVA ->
                "\n    .%s%s(%s)"
                    .formatted(Character.toLowerCase(name.charAt(0)), name.substring(1), code);
          });
    });
    return text + (language == Language.JAVA ? "\n    .build()" : "\n  }");
  }

  private String string(String text) {
    return switch (language) {
      case PYTHON -> Literals.python(text);
      case JAVASCRIPT -> Literals.json(text);
      case JAVA -> Literals.java(text);
    };
  }

  private String scalar(Object value) {
    if (value instanceof Boolean flag && language == Language.PYTHON) {
      return flag ? "True" : "False";
    }
    return value instanceof String text ? string(text) : value.toString();
  }

  private String binary(Object base64) {
    return switch (language) {
      case PYTHON -> "base64.b64decode(" + scalar(base64) + ")";
      case JAVASCRIPT -> "Buffer.from(" + scalar(base64) + ", \"base64\")";
      case JAVA -> "SdkBytes.fromByteArray(Base64.getDecoder().decode(" + scalar(base64) + "))";
    };
  }

  private String map(Map<?, ?> entries, Function<Object, String> value) {
    boolean isJava = language == Language.JAVA;
    return entries.entrySet().stream()
        .map(entry -> {
          String name = scalar(entry.getKey());
          // In an object literal, __proto__ sets the prototype unless it is computed.
          boolean isComputed =
              language == Language.JAVASCRIPT && entry.getKey().equals("__proto__");
          return (isJava ? "Map.entry(%s, %s)" : isComputed ? "[%s]: %s" : "%s: %s")
              .formatted(name, value.apply(entry.getValue()));
        })
        .collect(Collectors.joining(", ", isJava ? "Map.ofEntries(" : "{", isJava ? ")" : "}"));
  }

  private String attribute(Object tree) {
    Map.Entry<?, ?> only = ((Map<?, ?>) tree).entrySet().iterator().next();
    String type = only.getKey().toString();
    Function<Object, String> element =
        switch (type) {
          case "B", "BS" -> this::binary;
          case "L", "M" -> this::attribute;
          default -> this::scalar;
        };
    boolean isJava = language == Language.JAVA;
    String content =
        switch (only.getValue()) {
          case Map<?, ?> entries -> map(entries, element);
          case List<?> list ->
              list.stream()
                  .map(element)
                  .collect(Collectors.joining(", ", isJava ? "List.of(" : "[", isJava ? ")" : "]"));
          case Object single -> element.apply(single);
        };
    String factory =
        type.equals("NULL") ? "Nul" : type.charAt(0) + type.substring(1).toLowerCase(Locale.ROOT);
    return isJava
        ? "AttributeValue.from%s(%s)".formatted(factory, content)
        : "{\"%s\": %s}".formatted(type, content);
  }
}
