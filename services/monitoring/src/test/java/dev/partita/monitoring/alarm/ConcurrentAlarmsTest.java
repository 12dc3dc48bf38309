package dev.partita.monitoring.alarm;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.monitoring.MemoryCluster;
import dev.partita.monitoring.MemoryCluster.Node;
import dev.partita.monitoring.alarm.Alarm.State;
import dev.partita.monitoring.wire.ServiceException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One node changes an alarm between another node's read and its write. */
class ConcurrentAlarmsTest {
  private static final String NAMES = "{'AlarmNames':['a']}";
  private static final String RESOURCE =
      "'ResourceARN':'arn:aws:cloudwatch:us-east-1:000000000000:alarm:a'";

  private final MemoryCluster cluster = new MemoryCluster();
  private final Node first = cluster.newNode();
  private final Node second = cluster.newNode();

  @AfterEach
  void close() {
    cluster.close();
  }

  /** An alarm that the next evaluation moves to ALARM. */
  private static void put(Node node, int threshold, String... tags) {
    node.cloudWatch(
        "PutMetricAlarm",
        "{'AlarmName':'a','Namespace':'n','MetricName':'m','Statistic':'Sum','Period':60,"
            + "'EvaluationPeriods':1,'ComparisonOperator':'GreaterThanThreshold',"
            + "'TreatMissingData':'breaching','AlarmActions':['topic'],"
            + "'Threshold':%d,'Tags':%s}".formatted(threshold, tagList(tags)));
  }

  private static String tagList(String... keys) {
    return List.of(keys).stream()
        .map(key -> "{'Key':'" + key + "','Value':'v'}")
        .collect(joining(",", "[", "]"));
  }

  private static void setState(Node node, State state) {
    node.cloudWatch(
        "SetAlarmState", "{'AlarmName':'a','StateValue':'" + state + "','StateReason':'test'}");
  }

  private static void tag(Node node, String... keys) {
    node.cloudWatch("TagResource", "{" + RESOURCE + ",'Tags':" + tagList(keys) + "}");
  }

  private List<String> tags() {
    return first.cloudWatch("ListTagsForResource", "{" + RESOURCE + "}").structures("Tags").stream()
        .map(tag -> tag.text("Key"))
        .sorted()
        .toList();
  }

  private Alarm alarm() {
    return first.alarms.find("a");
  }

  /** How many history items contain a text. Each notification leaves one about its action. */
  private long history(String text) {
    return first.cloudWatch("DescribeAlarmHistory", "{}").structures("AlarmHistoryItems").stream()
        .filter(item -> item.text("HistorySummary").contains(text))
        .count();
  }

  @Test
  void anUpdateKeepsAConcurrentStateChange() {
    put(first, 1);
    cluster.before("put alarm", () -> setState(second, State.ALARM));
    put(first, 2);
    assertEquals(State.ALARM, alarm().state());
    assertEquals(2, alarm().parameters().number("Threshold"));
    assertEquals(1, history("\"a\" updated"));
  }

  @Test
  void aStateChangeKeepsAConcurrentUpdate() {
    put(first, 1);
    cluster.before("put alarm", () -> put(second, 2));
    setState(first, State.ALARM);
    assertEquals(State.ALARM, alarm().state());
    assertEquals(2, alarm().parameters().number("Threshold"));
    assertEquals(1, history("action topic"));
  }

  @Test
  void disablingActionsKeepsAConcurrentUpdate() {
    put(first, 1);
    cluster.before("put alarm", () -> put(second, 2));
    first.cloudWatch("DisableAlarmActions", NAMES);
    assertFalse(alarm().parameters().flag("ActionsEnabled", true));
    assertEquals(2, alarm().parameters().number("Threshold"));
  }

  @Test
  void aStateChangeDoesNotResurrectADeletedAlarm() {
    put(first, 1);
    cluster.before("put alarm", () -> second.cloudWatch("DeleteAlarms", NAMES));
    assertThrows(ServiceException.class, () -> setState(first, State.ALARM));
    assertNull(alarm());
    assertEquals(0, history("action topic"));
  }

  @Test
  void theEvaluatorKeepsAConcurrentUpdate() {
    put(first, 1);
    cluster.before("put alarm", () -> put(second, 2));
    first.evaluateAlarms();
    assertEquals(2, alarm().parameters().number("Threshold"));
    assertEquals(State.INSUFFICIENT_DATA, alarm().state());
    assertEquals(0, history("to ALARM") + history("action topic"));
  }

  @Test
  void theEvaluatorDoesNotResurrectADeletedAlarm() {
    put(first, 1);
    cluster.before("put alarm", () -> second.cloudWatch("DeleteAlarms", NAMES));
    first.evaluateAlarms();
    assertNull(alarm());
    assertEquals(0, history("to ALARM") + history("action topic"));
  }

  @Test
  void twoEvaluatorsNotifyOnce() {
    put(first, 1);
    cluster.before("put alarm", second::evaluateAlarms);
    first.evaluateAlarms();
    assertEquals(State.ALARM, alarm().state());
    assertEquals(1, history("to ALARM"));
    assertEquals(1, history("action topic"));
  }

  @Test
  void aDeposedEvaluatorStopsBeforeTheNextAlarm() {
    put(first, 1);
    first.evaluateAlarms(() -> true);
    assertEquals(State.INSUFFICIENT_DATA, alarm().state());
  }

  @Test
  void anAlarmIsCreatedOnceAndDeletedOnce() {
    cluster.before("put alarm", () -> put(second, 2, "winner"));
    put(first, 1, "loser");
    assertEquals(1, history("created"));
    assertEquals(List.of("winner"), tags());
    cluster.before("delete alarm", () -> second.cloudWatch("DeleteAlarms", NAMES));
    first.cloudWatch("DeleteAlarms", NAMES);
    assertEquals(1, history("deleted"));
  }

  @Test
  void theLoserOfACreationAddsNoTags() {
    cluster.before("put alarm-tags", () -> put(second, 2, "winner"));
    put(first, 1, "loser");
    assertEquals(List.of("winner"), tags());
  }

  @Test
  void theWinnerOfACreationDropsTheTagsOfTheLoser() {
    cluster.before(
        "put alarm",
        () -> {
          cluster.unavailable.add("put alarm");
          assertThrows(ServiceException.class, () -> put(second, 2, "loser"));
          cluster.unavailable.clear();
        });
    put(first, 1, "winner");
    assertEquals(List.of("winner"), tags());
  }

  @Test
  void aCreationKeepsATagThatIsAddedBeforeItReturns() {
    cluster.before("put alarm", () -> cluster.before("read alarm-tags", () -> tag(second, "y")));
    put(first, 1, "x");
    assertEquals(List.of("x", "y"), tags());
  }

  @Test
  void aRetriedCreationKeepsItsTags() {
    cluster.before(
        "put alarm",
        () -> cluster.unavailable.addAll(List.of("read alarm-tags", "put alarm-tags")));
    assertThrows(ServiceException.class, () -> put(first, 1, "x"));
    cluster.unavailable.clear();
    put(second, 1, "x");
    assertEquals(List.of("x"), tags());
  }

  @Test
  void concurrentTagsAreMerged() {
    put(first, 1);
    cluster.before("put alarm-tags", () -> tag(second, "y"));
    tag(first, "x");
    assertEquals(List.of("x", "y"), tags());
  }

  @Test
  void concurrentTagsShareTheLimit() {
    put(first, 1, IntStream.range(0, 49).mapToObj(key -> "k" + key).toArray(String[]::new));
    cluster.before("put alarm-tags", () -> tag(second, "y"));
    assertThrows(ServiceException.class, () -> tag(first, "x"));
    assertEquals("y", tags().getLast());
  }

  @Test
  void tagsDoNotOutliveTheirAlarm() {
    put(first, 1);
    cluster.before("put alarm-tags", () -> second.cloudWatch("DeleteAlarms", NAMES));
    tag(first, "x");
    assertEquals(Map.of(), cluster.stored("alarm-tags"));
  }

  @Test
  void aDeletionSparesTheTagsOfASuccessor() {
    put(first, 1, "old");
    cluster.before("delete alarm-tags", () -> put(second, 2, "new"));
    first.cloudWatch("DeleteAlarms", NAMES);
    assertEquals(List.of("new"), tags());
  }

  @Test
  void aDamagedAlarmCanBeDeleted() {
    cluster.store("alarm", "a", "{");
    first.cloudWatch("DeleteAlarms", NAMES);
    assertEquals(Map.of(), cluster.stored("alarm"));
    assertEquals(1, history("deleted"));
  }

  @Test
  void aFailedWriteHasNoSideEffects() {
    put(first, 1);
    cluster.unavailable.add("put alarm");
    assertThrows(ServiceException.class, () -> setState(first, State.ALARM));
    assertEquals(0, history("to ALARM") + history("action topic"));
  }

  @Test
  void readsAreStronglyConsistent() {
    put(first, 1, "x");
    assertNotNull(alarm());
    assertEquals(1, history("created"));
    assertEquals(Set.of(), cluster.weakReads);
  }
}
