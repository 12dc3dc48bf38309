package dev.partita.monitoring.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.ServiceException;
import dev.partita.monitoring.wire.TreeCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceModelTest {
  private static final ServiceModel METRICS = ServiceModel.cloudWatch("000000000000");
  private static final ServiceModel SCALING = ServiceModel.autoScaling("000000000000");
  private static final List<Object> ODD_VALUES =
      List.of(
          "",
          "x",
          "7",
          "true",
          "\u001b",
          "y".repeat(3_000),
          -1,
          0,
          60,
          1.5,
          1e300,
          Double.NaN,
          Long.MAX_VALUE,
          true,
          List.of(),
          List.of(1),
          Map.of(),
          Map.of("a", List.of()));

  private static Parameters json(String members) throws IOException {
    return new Parameters(
        TreeCodec.JSON.read(("{" + members + "}").replace('\'', '"').getBytes(UTF_8)));
  }

  private static String refusal(ServiceModel model, String operation, String members) {
    return assertThrows(ServiceException.class, () -> model.validate(operation, json(members)))
        .getMessage();
  }

  @Test
  void violationsAreReportedInTheWordsOfAws() {
    assertEquals(
        "1 validation error detected: Value 'BROKEN' at 'stateValue' failed to satisfy constraint:"
            + " Member must satisfy enum value set: [INSUFFICIENT_DATA, ALARM, OK]",
        refusal(
            METRICS, "SetAlarmState", "'AlarmName':'a','StateValue':'BROKEN','StateReason':''"));
    assertEquals(
        "2 validation errors detected: Value null at 'resourceARN' failed to satisfy constraint:"
            + " Member must not be null; Value '' at 'tags.1.member.key' failed to satisfy"
            + " constraint: Member must have length greater than or equal to 1",
        refusal(METRICS, "TagResource", "'Tags':[{'Key':'','Value':''}]"));
    assertEquals(
        "The parameter Namespace is required.", refusal(METRICS, "GetMetricStatistics", ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "DescribeAlarms       | 'MaxRecords':101                    | less than or equal to 100",
        "DescribeAlarms       | 'MaxRecords':1.5                    | be a 32-bit integer",
        "DescribeAlarms       | 'AlarmNames':'a'                    | be a list",
        "DescribeAlarms       | 'AlarmNamePrefix':{}                | be a string",
        "DescribeAlarms       | 'AlarmTypes':['Loud']               | enum value set",
        "DescribeAlarmHistory | 'StartDate':'soon'                  | be a timestamp",
        "DescribeAlarmHistory | 'StartDate':1e18                    | be a timestamp",
        "ListMetrics          | 'RecentlyActive':'PT1H'             | [PT3H]",
        "ListMetrics          | 'IncludeLinkedAccounts':'yes'       | be a boolean",
        "ListMetrics          | 'OwningAccount':'111111111111'      | account of this server",
        "ListMetrics          | 'Namespace':':x'                    | pattern",
        "PutMetricAlarm       | 'AlarmName':'a\\u001b[31m\\nb'      | 'a\\u001b[31m\\u000ab' at 'alarmName'",
        "PutMetricAlarm       | 'ThresholdMetricId':'band'          | does not support anomaly detection",
        "PutMetricAlarm       | 'WarmUpConfiguration':{}            | does not support warm-up",
        "GetMetricData        | 'LabelOptions':{'Timezone':'CET'}   | at 'labelOptions.timezone'",
        "ListDashboards       | 'NextToken':'a'                     | Could not find operation",
      })
  void invalidRequestsAreRejected(String operation, String members, String part) {
    String message = refusal(METRICS, operation, members);
    assertTrue(message.contains(part), message);
  }

  @Test
  void theStringsOfTheQueryProtocolGetTheirTypes() throws IOException {
    assertEquals(
        Map.of("MaxRecords", 7L, "AlarmNames", List.of()),
        METRICS
            .validate("DescribeAlarms", json("'Action':'x','MaxRecords':'7','AlarmNames':''"))
            .members());
  }

  @Test
  void lengthsCountCharacters() throws IOException {
    String emoji = Character.toString(0x1F525);
    Parameters longest = json("'AlarmNamePrefix':'" + emoji.repeat(255) + "'");
    assertEquals(longest.members(), METRICS.validate("DescribeAlarms", longest).members());
    String message =
        refusal(METRICS, "DescribeAlarms", "'AlarmNamePrefix':'" + "x".repeat(9_999) + "'");
    assertTrue(message.endsWith("less than or equal to 255") && message.length() < 500, message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cloudwatch", "application-autoscaling"})
  void theOverlayFitsTheModel(String service) {
    Parameters shapes = ServiceModel.resource(service + ".json").structure("shapes");
    for (String key : ServiceModel.resource(service + "-overlay.json").members().keySet()) {
      String[] parts = key.split("\\$", 2);
      assertTrue(shapes.has(parts[0]), key);
      assertTrue(
          parts.length == 1 || shapes.structure(parts[0]).structure("members").has(parts[1]), key);
    }
  }

  /** Finds the members that a newer model adds, which would be accepted and then ignored. */
  @Test
  void everyMemberIsUsedOrRejected() throws IOException {
    StringBuilder sources = new StringBuilder();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        sources.append(Files.readString(file));
      }
    }
    Set<String> names = new TreeSet<>();
    for (ServiceModel model : List.of(METRICS, SCALING)) {
      names.addAll(model.operations().keySet());
      model.operations().values().forEach(operation -> addMembers(operation.input(), names));
    }
    names.removeIf(name -> sources.indexOf('"' + name + '"') >= 0);
    // The plurals are built from their singulars, and sliding is the only kind of window.
    assertEquals(Set.of("PolicyNames", "ScheduledActionNames", "SlidingWindow"), names);
  }

  private static void addMembers(Shape shape, Set<String> names) {
    shape
        .children()
        .forEach((name, child) -> {
          if (shape.type() == Shape.Type.STRUCTURE
              && child.unsupported() == null
              && !child.isOwnAccount()) {
            names.add(name);
          }
          addMembers(child, names);
        });
  }

  @Test
  void anyRequestIsRejectedOrBecomesAValidOne() {
    Random random = new Random(Long.getLong("partita.seed", 1));
    int accepted = 0;
    for (ServiceModel model : List.of(METRICS, SCALING)) {
      for (var operation : new TreeMap<>(model.operations()).entrySet()) {
        for (int round = 0; round < 200; round++) {
          Parameters typed;
          try {
            Parameters request = new Parameters(structure(operation.getValue().input(), random));
            typed = model.validate(operation.getKey(), request);
          } catch (ServiceException rejected) {
            assertTrue(rejected.getMessage().length() < 50_000);
            continue;
          }
          assertEquals(typed.members(), model.validate(operation.getKey(), typed).members());
          accepted++;
        }
      }
    }
    assertTrue(accepted > 100, "accepted " + accepted);
  }

  private static Map<String, Object> structure(Shape shape, Random random) {
    Map<String, Object> members = new HashMap<>();
    shape
        .children()
        .forEach((name, child) -> {
          if (child.isRequired() || random.nextInt(4) == 0) {
            members.put(name, value(child, random));
          }
        });
    return members;
  }

  private static Object value(Shape shape, Random random) {
    if (random.nextInt(6) == 0) {
      return ODD_VALUES.get(random.nextInt(ODD_VALUES.size()));
    }
    return switch (shape.type()) {
      case STRUCTURE -> structure(shape, random);
      case LIST -> List.of(value(shape.child("member"), random));
      case MAP -> Map.of("k", value(shape.child("value"), random));
      case STRING -> shape.values().isEmpty() ? "text" : shape.values().getFirst();
      case BOOLEAN -> true;
      case INTEGER, DOUBLE, TIMESTAMP -> 10;
    };
  }
}
