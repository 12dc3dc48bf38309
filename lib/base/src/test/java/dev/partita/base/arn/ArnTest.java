package dev.partita.base.arn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ArnTest {
  private static final String HEAD = "arn:aws:dynamodb:eu-west-1:123456789012:";
  private static final List<String> PATHS =
      List.of(
          "table/abc",
          "table/a_b.C-1/index/by-date",
          "table/table/stream/2026-01-02T03:04:05.678",
          "table/abc/backup/01700000000000-0123abcd",
          "table/abc/export/1",
          "table/abc/import/1",
          "table/abc/archive/1/2",
          "global-table/abc",
          "bulk-operation/1");
  private static final List<String> INSERTIONS =
      List.of("", ":", "/", "x", "~", " ", "\n", "\u00e9", ":table/", "/stream/", "/archive/1");

  /** The grammar, stated independently of the parser. */
  private static final Pattern FIELDS =
      Pattern.compile("arn:([^:/]*):([^:/]*):([^:/]*):([^:/]*):(.*)", Pattern.DOTALL);

  private static final Pattern OF_TABLE =
      Pattern.compile("table/([\\w.-]+)(?:/([^/]+)/([^/]+)|/(archive)/([^/]+)/([^/]+))?");
  private static final Pattern OF_ACCOUNT =
      Pattern.compile("(global-table|bulk-operation)/([^/]+)");

  @Test
  void onlyTheResourceHasColonsAndSlashes() {
    Arn arn = Arn.parse("arn:aws:sts::123456789012:assumed-role/a:b/c");
    assertEquals(new Arn("aws", "sts", "", "123456789012", "assumed-role/a:b/c"), arn);
    assertEquals("assumed-role", arn.resourceType());
    assertEquals("a:b/c", arn.resourceId());
    Arn root = Arn.parse("arn:aws:iam::123456789012:root");
    assertEquals("root", root.resourceType());
    assertEquals("", root.resourceId());
    for (String other : List.of("", "abc", "arn:", "arn:a:b:c:d", "ARN:::::", "arn:a:b:c/d:e:f")) {
      assertNull(Arn.parse(other), other);
    }
  }

  @Test
  void pathsNameTheirTable() {
    assertEquals(new ResourcePath("abc", "", "", ""), ResourcePath.ofArn(HEAD + "table/abc"));
    assertEquals(
        new ResourcePath("abc", "stream", "03:04", ""),
        ResourcePath.ofArn(HEAD + "table/abc/stream/03:04"));
    assertEquals(
        new ResourcePath("abc", "archive", "1", "2"),
        ResourcePath.ofArn(HEAD + "table/abc/archive/1/2"));
    assertEquals(
        new ResourcePath(null, "global-table", "abc", ""),
        ResourcePath.ofArn(HEAD + "global-table/abc"));
    for (String path :
        List.of("table", "table/", "table/~partita", "x:table/abc", "table/abc/backup/1/2")) {
      assertNull(ResourcePath.ofArn(HEAD + path), path);
    }
    assertNull(ResourcePath.ofArn(HEAD.replace("dynamodb", "s3") + "table/abc"));
    assertNull(ResourcePath.ofArn(HEAD.replace("eu-west-1", "") + "table/abc"));
    assertEquals(
        "abc", ResourcePath.ofArn(HEAD.replace("eu-west-1", "") + "global-table/abc").id());
  }

  @Test
  void aRegionalArnHasPartitionRegionAndAccount() {
    assertTrue(Arn.parse(HEAD.replace("aws", "aws-cn")).isRegional());
    for (String field : List.of("aws", "eu-west-1", "123456789012")) {
      assertFalse(Arn.parse(HEAD.replace(field, "")).isRegional(), field);
    }
    assertFalse(Arn.parse(HEAD.replace("aws", "AWS")).isRegional());
    assertFalse(Arn.parse(HEAD.replace("9", "x")).isRegional());
  }

  @Test
  void mutatedArnsAreParsedAsTheGrammarSays() {
    long seed = Long.getLong("partita.seed", 1);
    Random random = new Random(seed);
    int rounds = 20_000;
    int arns = 0;
    int paths = 0;
    for (int round = 0; round < rounds; round++) {
      String text = mutated(random);
      String message = "seed " + seed + ": " + text;
      Arn arn = Arn.parse(text);
      assertEquals(expectedArn(text), arn, message);
      ResourcePath path = ResourcePath.ofArn(text);
      assertEquals(expectedPath(arn), path, message);
      if (arn != null) {
        assertEquals(text, arn.toString(), message);
        arns++;
      }
      paths += path == null ? 0 : 1;
    }
    assertTrue(rounds / 4 < paths && paths < arns && arns < rounds, arns + " and " + paths);
  }

  private static String mutated(Random random) {
    StringBuilder text = new StringBuilder(HEAD + PATHS.get(random.nextInt(PATHS.size())));
    for (int changes = random.nextInt(4); changes > 0; changes--) {
      int start = random.nextInt(text.length() + 1);
      text.replace(
          start, start + random.nextInt(4), INSERTIONS.get(random.nextInt(INSERTIONS.size())));
    }
    return text.toString();
  }

  private static @Nullable Arn expectedArn(String text) {
    Matcher arn = FIELDS.matcher(text);
    return arn.matches()
        ? new Arn(arn.group(1), arn.group(2), arn.group(3), arn.group(4), arn.group(5))
        : null;
  }

  private static @Nullable ResourcePath expectedPath(@Nullable Arn arn) {
    if (arn == null || !arn.service().equals("dynamodb")) {
      return null;
    }
    if (arn.region().isEmpty() && !arn.resource().startsWith("global-table/")) {
      return null;
    }
    Matcher path = OF_ACCOUNT.matcher(arn.resource());
    if (path.matches()) {
      return new ResourcePath(null, path.group(1), path.group(2), "");
    }
    path = OF_TABLE.matcher(arn.resource());
    if (!path.matches()) {
      return null;
    }
    return path.group(4) != null
        ? new ResourcePath(path.group(1), path.group(4), path.group(5), path.group(6))
        : new ResourcePath(
            path.group(1),
            Objects.toString(path.group(2), ""),
            Objects.toString(path.group(3), ""),
            "");
  }
}
