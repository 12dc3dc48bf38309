package dev.partita.monitoring.scaling;

import dev.partita.base.Clock;
import dev.partita.engine.metadata.GlobalIndex;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.model.api.BillingMode;
import dev.partita.monitoring.alarm.Alarms;
import dev.partita.monitoring.documents.Documents;
import dev.partita.monitoring.validation.ServiceModel;
import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.ServiceException;
import dev.partita.monitoring.wire.ServiceException.Kind;
import dev.partita.monitoring.wire.ServiceHandler;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The operations of Application Auto Scaling, for DynamoDB; docs/use/capacity.md. */
public final class ScalingService implements ServiceHandler.Service {
  static final String TARGET = "scaling-target";
  static final String POLICY = "scaling-policy";
  static final String ACTION = "scaling-action";
  private static final String TAGS = "scaling-tags";
  private static final double TARGET_LEAST = 10;
  private static final double TARGET_MOST = 90;
  private static final int TAGS_MAX = 50;
  private static final int ACTIONS_MAX = 200;
  private static final int POLICY_PAGE_MAX = 10;

  /** Nodes of older formats skip policies with targets below 20, and cron with L, W or #. */
  private static final int WIDER_SETTINGS_FORMAT = 4;

  private static final double OLDER_TARGET_LEAST = 20;

  private final TableCatalog catalog;
  private final Documents documents;
  private final Alarms alarms;
  private final Activities activities;
  private final Scaler scaler;
  private final ServerIdentity identity;
  private final Clock clock;
  private final ServiceModel model;

  /** Keeps everything in {@code documents}; {@code scaler} carries it out. */
  public ScalingService(
      TableCatalog catalog,
      Documents documents,
      Alarms alarms,
      Scaler scaler,
      ServerIdentity identity,
      Clock clock) {
    this.catalog = catalog;
    this.documents = documents;
    this.alarms = alarms;
    this.activities = new Activities(documents);
    this.scaler = scaler;
    this.identity = identity;
    this.clock = clock;
    this.model = ServiceModel.autoScaling(identity.accountId());
  }

  @Override
  public Map<String, ?> execute(String operation, Parameters request) {
    Parameters asked = model.validate(operation, request);
    return switch (operation) {
      case "RegisterScalableTarget" -> {
        checkScalable(ScalableResource.of(asked));
        yield register(asked);
      }
      case "DescribeScalableTargets" -> describeTargets(asked);
      case "DeregisterScalableTarget" -> deregister(ScalableResource.of(asked));
      case "PutScalingPolicy" -> putPolicy(asked);
      case "DescribeScalingPolicies" -> describePolicies(asked);
      case "DeleteScalingPolicy" -> deletePolicy(asked);
      case "PutScheduledAction" -> putAction(asked);
      case "DescribeScheduledActions" ->
          Pages.of(
              "ScheduledActions",
              documents.list(ACTION, "").stream()
                  .filter(action -> isWanted(action, asked, "ScheduledActionName"))
                  .map(ScalingService::action)
                  .toList(),
              asked);
      case "DeleteScheduledAction" -> deleteAction(asked);
      case "DescribeScalingActivities" -> activities.describe(asked);
      case "ListTagsForResource" -> Map.of("Tags", tags(asked.text("ResourceARN")));
      case "TagResource" -> changeTags(asked, asked.structure("Tags").members(), List.of());
      case "UntagResource" -> changeTags(asked, Map.of(), asked.texts("TagKeys"));
      default -> throw new IllegalStateException("no implementation of " + operation);
    };
  }

  /** The same settings as DynamoDB's own operations have them. */
  ScalingSettings settings() {
    return new ScalingSettings(documents, this);
  }

  private Instant now() {
    return Instant.ofEpochMilli(clock.wallMillis());
  }

  private static String name(Parameters asked, String member) {
    return ScalableResource.of(asked).key() + "|" + asked.text(member);
  }

  private String arn(String service, String rest) {
    return "arn:aws:%s:%s:%s:%s".formatted(service, identity.region(), identity.accountId(), rest);
  }

  /** Whether a document has the resource and the names that a request wants. */
  static boolean isWanted(Parameters document, Parameters asked, String nameMember) {
    List<String> names = asked.texts(nameMember + "s");
    List<String> ids = asked.texts("ResourceIds");
    return asked.text("ServiceNamespace").equals(ScalableResource.NAMESPACE)
        && (names.isEmpty() || names.contains(document.text(nameMember)))
        && (ids.isEmpty() || ids.contains(document.text("ResourceId")))
        && (!asked.has("ResourceId")
            || asked.text("ResourceId").equals(document.text("ResourceId")))
        && (!asked.has("ScalableDimension")
            || asked.text("ScalableDimension").equals(document.text("ScalableDimension")));
  }

  static void checkBounds(long least, long most) {
    if (least < 1 || least > most) {
      throw new ServiceException(
          Kind.VALIDATION,
          "Minimum capacity must be at least 1 and cannot be greater than maximum capacity");
    }
  }

  static void checkCooldown(long seconds) {
    if (seconds < 0) {
      throw new ServiceException(Kind.VALIDATION, "A cooldown must not be negative");
    }
  }

  static void checkTarget(ScalableResource resource, double percent) {
    if (Double.isNaN(percent) || percent < TARGET_LEAST || percent > TARGET_MOST) {
      throw new ServiceException(
          Kind.VALIDATION,
          "For predefined metric type %s, target value must be between '%s' and '%s', but was '%s'."
              .formatted(resource.metricType(), TARGET_LEAST, TARGET_MOST, percent));
    }
  }

  /** Like {@link #checkTarget}, for a value that all nodes must be able to use. */
  void checkNewTarget(ScalableResource resource, double percent) {
    checkTarget(resource, percent);
    if (percent < OLDER_TARGET_LEAST) {
      requireWiderSettings("A target value below 20");
    }
  }

  private void requireWiderSettings(String setting) {
    if (catalog.format() < WIDER_SETTINGS_FORMAT) {
      throw new ServiceException(
          Kind.VALIDATION,
          setting + " needs format 4: upgrade all nodes and run partita cluster finalize");
    }
  }

  private void checkScalable(ScalableResource resource) {
    TableDescriptor table = catalog.find(resource.table());
    String index = resource.index();
    if (table == null) {
      throw new ServiceException(
          Kind.VALIDATION, "DynamoDB table does not exist: table/" + resource.table());
    } else if (index != null && !(table.index(index) instanceof GlobalIndex)) {
      throw new ServiceException(
          Kind.VALIDATION, "DynamoDB index does not exist: " + resource.id());
    } else if (table.settings().billingMode() != BillingMode.PROVISIONED) {
      throw new ServiceException(
          Kind.VALIDATION,
          "Validation failed for scalable target. Reason: PAY_PER_REQUEST table mode is not"
              + " scalable.");
    }
  }

  /** Creates or updates the target of an existing resource. */
  Map<String, ?> register(Parameters asked) {
    ScalableResource resource = ScalableResource.of(asked);
    Parameters before = documents.find(TARGET, resource.key());
    Map<String, Object> tags = asked.has("Tags") ? asked.structure("Tags").members() : Map.of();
    if (before != null && !tags.isEmpty()) {
      throw new ServiceException(
          Kind.VALIDATION,
          "The scalable target that you tried to tag already exists. To update tags on an existing"
              + " scalable target, use the TagResource API.");
    }
    checkTagCount(tags, Kind.VALIDATION);
    Map<String, Object> target = before == null ? resource.members() : before.members();
    for (String member : List.of("MinCapacity", "MaxCapacity")) {
      if (asked.has(member)) {
        target.put(member, asked.integer(member));
      } else if (before == null) {
        throw new ServiceException(
            Kind.VALIDATION, member + " cannot be null when registering a new scalable target");
      }
    }
    Parameters bounds = new Parameters(target);
    checkBounds(bounds.integer("MinCapacity"), bounds.integer("MaxCapacity"));
    target.putIfAbsent(
        "RoleARN",
        "arn:aws:iam::%s:role/aws-service-role/dynamodb.application-autoscaling.amazonaws.com/%s"
            .formatted(
                identity.accountId(), "AWSServiceRoleForApplicationAutoScaling_DynamoDBTable"));
    target.putIfAbsent(
        "ScalableTargetARN",
        arn("application-autoscaling", "scalable-target/" + UUID.randomUUID()));
    target.putIfAbsent("CreationTime", now());
    Map<String, Object> suspended = new LinkedHashMap<>();
    for (String member :
        List.of(
            "DynamicScalingInSuspended",
            "DynamicScalingOutSuspended",
            "ScheduledScalingSuspended")) {
      suspended.put(
          member,
          asked.has("SuspendedState")
              ? asked.structure("SuspendedState").flag(member, false)
              : before != null && before.structure("SuspendedState").flag(member, false));
    }
    target.put("SuspendedState", suspended);
    documents.put(TARGET, resource.key(), target);
    String arn = String.valueOf(target.get("ScalableTargetARN"));
    if (!tags.isEmpty()) {
      documents.put(TAGS, arn, tags);
    }
    scaler.keepInRange(resource, bounds);
    return Map.of("ScalableTargetARN", arn);
  }

  private Map<String, ?> describeTargets(Parameters asked) {
    return Pages.of(
        "ScalableTargets",
        documents.list(TARGET, "").stream()
            .filter(target -> isWanted(target, asked, "ResourceId"))
            .map(target -> {
              Map<String, Object> members = target.members();
              members.put("CreationTime", target.time("CreationTime"));
              members.remove(Scaler.LAST_OUT);
              members.remove(Scaler.LAST_OUT_UNITS);
              members.remove(Scaler.LAST_IN);
              return members;
            })
            .toList(),
        asked);
  }

  private Parameters target(ScalableResource resource) {
    Parameters target = documents.find(TARGET, resource.key());
    if (target == null) {
      throw new ServiceException(
          Kind.OBJECT_NOT_FOUND, "No scalable target registered for " + resource.text());
    }
    return target;
  }

  private Map<String, ?> deregister(ScalableResource resource) {
    Parameters target = target(resource);
    for (Parameters policy : documents.list(POLICY, resource.key() + "|")) {
      delete(ScalingPolicy.of(policy));
    }
    for (Parameters action : documents.list(ACTION, resource.key() + "|")) {
      documents.delete(ACTION, name(action, "ScheduledActionName"));
    }
    documents.delete(TAGS, target.text("ScalableTargetARN"));
    documents.delete(TARGET, resource.key());
    return Map.of();
  }

  private Map<String, ?> putPolicy(Parameters asked) {
    ScalableResource resource = ScalableResource.of(asked);
    target(resource);
    String type = asked.has("PolicyType") ? asked.text("PolicyType") : "StepScaling";
    if (!type.equals("TargetTrackingScaling")) {
      throw new ServiceException(
          Kind.VALIDATION, "Policy type " + type + " is not supported for DynamoDB");
    }
    Parameters configuration = asked.structure("TargetTrackingScalingPolicyConfiguration");
    String metric = resource.metricType();
    if (!configuration.has("PredefinedMetricSpecification")
        || !configuration
            .structure("PredefinedMetricSpecification")
            .text("PredefinedMetricType")
            .equals(metric)) {
      throw new ServiceException(
          Kind.VALIDATION,
          "A policy for " + resource.dimension() + " needs the predefined metric " + metric);
    }
    checkNewTarget(resource, configuration.number("TargetValue"));
    String name = asked.text("PolicyName");
    String key = name(asked, "PolicyName");
    Parameters before = documents.find(POLICY, key);
    if (before == null && !documents.list(POLICY, resource.key() + "|").isEmpty()) {
      throw new ServiceException(
          Kind.VALIDATION,
          "Only one TargetTrackingScaling policy for a given metric specification is allowed.");
    }
    Map<String, Object> policy = resource.members();
    policy.put("PolicyName", name);
    policy.put("PolicyType", type);
    policy.put(
        "PolicyARN",
        before != null
            ? before.text("PolicyARN")
            : arn(
                "autoscaling",
                "scalingPolicy:%s:resource/dynamodb/%s:policyName/%s"
                    .formatted(UUID.randomUUID(), resource.id(), name)));
    policy.put("TargetTrackingScalingPolicyConfiguration", configuration.members());
    policy.put("CreationTime", before == null ? now() : before.time("CreationTime"));
    documents.put(POLICY, key, policy);
    ScalingPolicy put = ScalingPolicy.of(new Parameters(policy));
    ProvisionedUnits units = ProvisionedUnits.of(catalog, resource);
    put.setAlarms(alarms, units == null ? 1 : units.of(resource.access()));
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("PolicyARN", policy.get("PolicyARN"));
    answer.put("Alarms", put.describe(alarms).get("Alarms"));
    return answer;
  }

  private Map<String, ?> describePolicies(Parameters asked) {
    return Pages.of(
        "ScalingPolicies",
        documents.list(POLICY, "").stream()
            .filter(policy -> isWanted(policy, asked, "PolicyName"))
            .map(policy -> ScalingPolicy.of(policy).describe(alarms))
            .toList(),
        asked,
        POLICY_PAGE_MAX);
  }

  private Map<String, ?> deletePolicy(Parameters asked) {
    Parameters policy = documents.find(POLICY, name(asked, "PolicyName"));
    if (policy == null) {
      throw new ServiceException(
          Kind.OBJECT_NOT_FOUND,
          "No scaling policy found for %s, policy name: %s"
              .formatted(ScalableResource.of(asked).text(), asked.text("PolicyName")));
    }
    delete(ScalingPolicy.of(policy));
    return Map.of();
  }

  private void delete(ScalingPolicy policy) {
    alarms.delete(policy.alarmNames());
    documents.delete(POLICY, policy.resource().key() + "|" + policy.name());
  }

  private Map<String, ?> putAction(Parameters asked) {
    ScalableResource resource = ScalableResource.of(asked);
    target(resource);
    String name = asked.text("ScheduledActionName");
    Map<String, Object> action = resource.members();
    Parameters before = documents.find(ACTION, name(asked, "ScheduledActionName"));
    if (before != null) {
      action = before.members();
    } else if (documents.stream(ACTION, resource.key() + "|").count() >= ACTIONS_MAX) {
      throw new ServiceException(
          Kind.LIMIT_EXCEEDED, "A scalable target can have " + ACTIONS_MAX + " scheduled actions");
    }
    action.put("ScheduledActionName", name);
    action.putIfAbsent(
        "ScheduledActionARN",
        arn(
            "autoscaling",
            "scheduledAction:%s:resource/dynamodb/%s:scheduledActionName/%s"
                .formatted(UUID.randomUUID(), resource.id(), name)));
    for (String member : List.of("Schedule", "Timezone")) {
      if (asked.has(member)) {
        action.put(member, asked.text(member));
      }
    }
    for (String member : List.of("StartTime", "EndTime")) {
      if (asked.has(member)) {
        action.put(member, asked.time(member));
      } else {
        action.remove(member);
      }
    }
    if (asked.has("ScalableTargetAction")) {
      action.put("ScalableTargetAction", asked.structure("ScalableTargetAction").members());
    }
    action.putIfAbsent("CreationTime", now());
    if (!action.containsKey("Schedule")) {
      throw new ServiceException(Kind.VALIDATION, "A new scheduled action needs a Schedule");
    }
    ScheduledAction parsed = ScheduledAction.of(new Parameters(action));
    if (parsed.schedule().hasRelativeDay()) {
      requireWiderSettings("A cron expression with L, W or #");
    }
    action.put("ScalableTargetAction", parsed.bounds());
    documents.put(ACTION, name(asked, "ScheduledActionName"), action);
    return Map.of();
  }

  private Map<String, ?> deleteAction(Parameters asked) {
    String key = name(asked, "ScheduledActionName");
    if (documents.find(ACTION, key) == null) {
      throw new ServiceException(
          Kind.OBJECT_NOT_FOUND,
          "No scheduled action found for %s, scheduled action name: %s"
              .formatted(ScalableResource.of(asked).text(), asked.text("ScheduledActionName")));
    }
    documents.delete(ACTION, key);
    return Map.of();
  }

  static String zone(Parameters action) {
    return action.has("Timezone") ? action.text("Timezone") : "UTC";
  }

  private static Map<String, Object> action(Parameters action) {
    Map<String, Object> members = action.members();
    for (String member : List.of("StartTime", "EndTime", "CreationTime")) {
      if (action.has(member)) {
        members.put(member, action.time(member));
      }
    }
    return members;
  }

  private Map<String, Object> tags(String arn) {
    boolean isKnown =
        documents.list(TARGET, "").stream()
            .anyMatch(target -> target.text("ScalableTargetARN").equals(arn));
    if (!isKnown) {
      throw new ServiceException(
          Kind.RESOURCE_NOT_FOUND, "The specified resource " + arn + " was not found");
    }
    @Nullable Parameters tags = documents.find(TAGS, arn);
    return tags == null ? new LinkedHashMap<>() : tags.members();
  }

  private Map<String, ?> changeTags(
      Parameters asked, Map<String, Object> added, List<String> removed) {
    String arn = asked.text("ResourceARN");
    Map<String, Object> tags = tags(arn);
    tags.putAll(added);
    removed.forEach(tags::remove);
    if (!added.isEmpty()) {
      checkTagCount(tags, Kind.TOO_MANY_TAGS);
    }
    documents.put(TAGS, arn, tags);
    return Map.of();
  }

  private static void checkTagCount(Map<String, Object> tags, Kind error) {
    if (tags.size() > TAGS_MAX) {
      throw new ServiceException(error, "A scalable target can have " + TAGS_MAX + " tags");
    }
  }
}
