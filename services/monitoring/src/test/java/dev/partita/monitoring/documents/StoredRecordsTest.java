package dev.partita.monitoring.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.monitoring.MemoryCluster;
import dev.partita.monitoring.MemoryCluster.Node;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Nodes of different releases share the system table. The literals are the kinds, keys and bytes
 * that release 950418fd stores.
 */
class StoredRecordsTest {
  private static final String ID = "00000000-0000-0000-0000-000000000000";
  private static final String RESOURCE =
      "{'ServiceNamespace':'dynamodb','ResourceId':'table/orders',"
          + "'ScalableDimension':'dynamodb:table:ReadCapacityUnits'";
  private static final String TARGET_ARN =
      "arn:aws:application-autoscaling:us-east-1:000000000000:scalable-target/" + ID;
  private static final String KEY = "table/orders|dynamodb:table:ReadCapacityUnits";

  private record Stored(String kind, String key, String json) {
    Stored {
      json = json.replace('\'', '"');
    }

    Stored replace(String text, String replacement) {
      return new Stored(kind, key, json.replace('"', '\'').replace(text, replacement));
    }
  }

  private static final Stored ALARM =
      new Stored(
          "alarm",
          "a",
          "{'AlarmName':'a','MetricName':'m','Namespace':'n','Statistic':'Sum',"
              + "'ComparisonOperator':'GreaterThanThreshold','Dimensions':[],'Period':60,"
              + "'OKActions':[],'AlarmActions':[],'InsufficientDataActions':[],"
              + "'ActionsEnabled':true,'EvaluationPeriods':1,'Threshold':1.5,"
              + "'AlarmArn':'arn:aws:cloudwatch:us-east-1:000000000000:alarm:a',"
              + "'AlarmConfigurationUpdatedTimestamp':1.7672256E9,'StateValue':'INSUFFICIENT_DATA',"
              + "'StateReason':'Unchecked: Initial alarm creation',"
              + "'StateUpdatedTimestamp':1.7672256E9,'StateTransitionedTimestamp':1.7672256E9}");
  private static final Stored ALARM_TAGS = new Stored("alarm-tags", "a", "{'k':'v'}");
  private static final Stored TARGET =
      new Stored(
          "scaling-target",
          KEY,
          RESOURCE
              + ",'MinCapacity':5,'MaxCapacity':100,'RoleARN':'arn:aws:iam::000000000000:role/"
              + "aws-service-role/dynamodb.application-autoscaling.amazonaws.com/"
              + "AWSServiceRoleForApplicationAutoScaling_DynamoDBTable','ScalableTargetARN':'"
              + TARGET_ARN
              + "','CreationTime':1.7672256E9,'SuspendedState':{'DynamicScalingInSuspended':false,"
              + "'DynamicScalingOutSuspended':false,'ScheduledScalingSuspended':false}}");
  private static final Stored TARGET_TAGS = new Stored("scaling-tags", TARGET_ARN, "{'k':'v'}");
  private static final Stored ACTION =
      new Stored(
          "scaling-action",
          KEY + "|s",
          RESOURCE
              + ",'ScheduledActionName':'s','ScheduledActionARN':'arn:aws:autoscaling:us-east-1:"
              + "000000000000:scheduledAction:"
              + ID
              + ":resource/dynamodb/table/orders:scheduledActionName/s','Schedule':'rate(5 days)',"
              + "'ScalableTargetAction':{'MinCapacity':10},'CreationTime':1.7672256E9}");
  private static final Stored POLICY =
      new Stored(
          "scaling-policy",
          KEY + "|p",
          RESOURCE
              + ",'PolicyName':'p','PolicyType':'TargetTrackingScaling','PolicyARN':"
              + "'arn:aws:autoscaling:us-east-1:000000000000:scalingPolicy:"
              + ID
              + ":resource/dynamodb/table/orders:policyName/p',"
              + "'TargetTrackingScalingPolicyConfiguration':{'TargetValue':50.0,"
              + "'PredefinedMetricSpecification':"
              + "{'PredefinedMetricType':'DynamoDBReadCapacityUtilization'}},"
              + "'CreationTime':1.7672256E9}");

  private final MemoryCluster cluster = new MemoryCluster();
  private final Node node = cluster.newNode();

  @AfterEach
  void close() {
    cluster.close();
  }

  /** Compares everything but random ids, and leaves out the alarms of policies. */
  private void assertStored(Stored... expected) {
    for (Stored record : expected) {
      List<Stored> found = new ArrayList<>();
      cluster
          .stored(record.kind)
          .forEach((key, json) -> found.add(new Stored(record.kind, fixId(key), fixId(json))));
      found.removeIf(stored -> stored.key.startsWith("TargetTracking-"));
      assertEquals(List.of(record), found);
    }
  }

  private static String fixId(String text) {
    return text.replaceAll("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}", ID);
  }

  private void putPolicy(String percent) {
    node.autoScaling(
        "PutScalingPolicy",
        RESOURCE
            + ",'PolicyName':'p','PolicyType':'TargetTrackingScaling',"
            + "'TargetTrackingScalingPolicyConfiguration':{'TargetValue':"
            + percent
            + ",'PredefinedMetricSpecification':"
            + "{'PredefinedMetricType':'DynamoDBReadCapacityUtilization'}}}");
  }

  @Test
  void newRecordsHaveTheReleasedBytes() {
    node.cloudWatch(
        "PutMetricAlarm",
        "{'AlarmName':'a','Namespace':'n','MetricName':'m','Statistic':'Sum','Period':60,"
            + "'EvaluationPeriods':1,'ComparisonOperator':'GreaterThanThreshold','Threshold':1.5,"
            + "'Tags':[{'Key':'k','Value':'v'}]}");
    node.autoScaling(
        "RegisterScalableTarget",
        RESOURCE + ",'MinCapacity':5,'MaxCapacity':100,'Tags':{'k':'v'}}");
    node.autoScaling(
        "PutScheduledAction",
        RESOURCE
            + ",'ScheduledActionName':'s','Schedule':'rate(5 days)',"
            + "'ScalableTargetAction':{'MinCapacity':10}}");
    putPolicy("50.0");
    assertStored(ALARM, ALARM_TAGS, TARGET, TARGET_TAGS, ACTION, POLICY);
  }

  @Test
  void releasedRecordsAreUpdatedInPlace() {
    for (Stored record : List.of(ALARM, ALARM_TAGS, TARGET, TARGET_TAGS, ACTION, POLICY)) {
      cluster.store(record.kind, record.key, record.json);
    }
    node.cloudWatch("DisableAlarmActions", "{'AlarmNames':['a']}");
    node.cloudWatch(
        "TagResource",
        "{'ResourceARN':'" + node.alarms.arn("a") + "','Tags':[{'Key':'l','Value':'w'}]}");
    node.autoScaling("RegisterScalableTarget", RESOURCE + ",'MaxCapacity':200}");
    node.autoScaling("TagResource", "{'ResourceARN':'" + TARGET_ARN + "','Tags':{'l':'w'}}");
    node.autoScaling(
        "PutScheduledAction", RESOURCE + ",'ScheduledActionName':'s','Schedule':'rate(6 days)'}");
    putPolicy("60.0");
    assertStored(
        ALARM.replace("'ActionsEnabled':true", "'ActionsEnabled':false"),
        ALARM_TAGS.replace("}", ",'l':'w'}"),
        TARGET.replace("'MaxCapacity':100", "'MaxCapacity':200"),
        TARGET_TAGS.replace("}", ",'l':'w'}"),
        ACTION.replace("5 days", "6 days"),
        POLICY.replace("50.0", "60.0"));
  }
}
