package dev.partita.access.identity;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The members of a command: a JSON object with known names. */
public final class Members {
  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();
  private static final Pattern NAME = Pattern.compile("[\\w+=,.@-]{1,64}");
  private static final Pattern TAG_KEY = Pattern.compile("[\\p{L}\\p{N} _.:/=+@-]{1,128}");
  private static final Pattern TAG_VALUE = Pattern.compile("[\\p{L}\\p{N} _.:/=+@-]{0,256}");
  private static final int TAGS_MAX = 50;

  private final JsonNode object;

  /** Parses {@code body}, which may be empty, and refuses members other than {@code known}. */
  public Members(byte[] body, List<String> known) throws CommandException {
    try {
      object = body.length == 0 ? JSON.createObjectNode() : JSON.readTree(body);
    } catch (IOException malformed) {
      throw CommandException.invalid("the body is not valid JSON");
    }
    if (!object.isObject()) {
      throw CommandException.invalid("the body must be a JSON object");
    }
    for (Map.Entry<String, JsonNode> member : object.properties()) {
      if (!known.contains(member.getKey())) {
        throw CommandException.invalid(
            "unknown member " + member.getKey() + "; known are " + known);
      }
    }
  }

  /** Encodes maps, lists, strings, numbers and booleans as JSON. */
  public static byte[] json(Map<String, ?> members) {
    try {
      String text = JSON.writerWithDefaultPrettyPrinter().writeValueAsString(members);
      return (text + "\n").getBytes(StandardCharsets.UTF_8);
    } catch (JsonProcessingException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** An ordered map of alternating names and values. */
  public static Map<String, Object> object(Object... namesAndValues) {
    Map<String, Object> members = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      members.put((String) namesAndValues[i], namesAndValues[i + 1]);
    }
    return members;
  }

  /** Whether the member is given. */
  public boolean has(String name) {
    return object.hasNonNull(name);
  }

  /** A required string. */
  public String text(String name) throws CommandException {
    if (!object.path(name).isTextual()) {
      throw CommandException.invalid(name + (has(name) ? " must be a string" : " is missing"));
    }
    return object.path(name).asText();
  }

  /** A required name of a user, role, policy or token. */
  String name(String member) throws CommandException {
    String name = text(member);
    if (!NAME.matcher(name).matches()) {
      throw CommandException.invalid(member + " must be 1 to 64 letters, digits and _+=,.@-");
    }
    return name;
  }

  boolean bool(String name, boolean absent) throws CommandException {
    if (has(name) && !object.path(name).isBoolean()) {
      throw CommandException.invalid(name + " must be true or false");
    }
    return object.path(name).isBoolean() ? object.path(name).booleanValue() : absent;
  }

  int number(String name, int least, int greatest, int absent) throws CommandException {
    if (!has(name)) {
      return absent;
    }
    JsonNode number = object.path(name);
    if (!number.isInt() || number.intValue() < least || number.intValue() > greatest) {
      throw CommandException.invalid(name + " must be a number from " + least + " to " + greatest);
    }
    return number.intValue();
  }

  /** The member Tags; null if it is not given. */
  @Nullable Map<String, String> tags() throws CommandException {
    if (!has("Tags")) {
      return null;
    }
    JsonNode given = object.path("Tags");
    if (!given.isObject() || given.size() > TAGS_MAX) {
      throw CommandException.invalid("Tags must be an object of at most " + TAGS_MAX + " strings");
    }
    Map<String, String> tags = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (Map.Entry<String, JsonNode> tag : given.properties()) {
      String value = tag.getValue().asText();
      if (!TAG_KEY.matcher(tag.getKey()).matches()
          || !tag.getValue().isTextual()
          || !TAG_VALUE.matcher(value).matches()
          || tags.put(tag.getKey(), value) != null) {
        throw CommandException.invalid(
            "tags need distinct keys of 1 to 128 and values of up to 256 letters, digits, spaces"
                + " and _.:/=+@-");
      }
    }
    return tags;
  }

  /** An optional object whose values are lists of strings. */
  public Map<String, List<String>> lists(String name) throws CommandException {
    Map<String, List<String>> lists = new HashMap<>();
    boolean isValid = !has(name) || object.path(name).isObject();
    for (Map.Entry<String, JsonNode> list : object.path(name).properties()) {
      List<String> values = new ArrayList<>();
      isValid &= list.getValue().isArray();
      for (JsonNode value : list.getValue()) {
        isValid &= value.isTextual();
        values.add(value.asText());
      }
      lists.put(list.getKey(), values);
    }
    if (!isValid) {
      throw CommandException.invalid(name + " must be an object whose values are lists of strings");
    }
    return lists;
  }
}
