package dev.partita.monitoring.scaling;

import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiException;
import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import dev.partita.monitoring.documents.Documents;
import dev.partita.monitoring.wire.Parameters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Auto scaling as DynamoDB's own operations have it: another view of the same targets and policies.
 *
 * <p>Source: answers of AWS, October 2026.
 */
final class ScalingSettings {
  private static final String CONFIGURATION = "TargetTrackingScalingPolicyConfiguration";

  private final Documents documents;
  private final ScalableTargets targets;
  private final ScalingService service;

  ScalingSettings(Documents documents, ScalableTargets targets, ScalingService service) {
    this.targets = targets;
    this.documents = documents;
    this.service = service;
  }

  /**
   * What a request wants for one resource.
   *
   * @param role without effect, as DynamoDB uses a role of its own
   */
  record Change(
      @Nullable Long least,
      @Nullable Long most,
      boolean isDisabled,
      @Nullable String role,
      @Nullable Policy policy) {

    static StructureBinding<Change> bind(Slots slots) {
      Slot<Long> least = slots.longInteger("MinimumUnits");
      Slot<Long> most = slots.longInteger("MaximumUnits");
      Slot<Boolean> disabled = slots.bool("AutoScalingDisabled");
      Slot<String> role = slots.string("AutoScalingRoleArn");
      Slot<Policy> policy = slots.structure("ScalingPolicyUpdate", Policy::bind);
      return input ->
          new Change(
              least.get(input),
              most.get(input),
              Boolean.TRUE.equals(disabled.get(input)),
              role.get(input),
              policy.get(input));
    }
  }

  /** A policy in a request. */
  record Policy(@Nullable String name, Tracking tracking) {
    static StructureBinding<Policy> bind(Slots slots) {
      Slot<String> name = slots.string("PolicyName");
      Slot<Tracking> tracking = slots.structure(CONFIGURATION, Tracking::bind);
      return input -> new Policy(name.get(input), tracking.require(input));
    }
  }

  /** How a policy tracks its target. */
  record Tracking(
      double target,
      @Nullable Integer outCooldown,
      @Nullable Integer inCooldown,
      @Nullable Boolean disablesIn) {

    static Tracking of(Parameters members) {
      return new Tracking(
          members.number("TargetValue"),
          members.has("ScaleOutCooldown") ? (int) members.integer("ScaleOutCooldown") : null,
          members.has("ScaleInCooldown") ? (int) members.integer("ScaleInCooldown") : null,
          members.has("DisableScaleIn") ? members.flag("DisableScaleIn", false) : null);
    }

    static StructureBinding<Tracking> bind(Slots slots) {
      Slot<Double> target = slots.decimal("TargetValue");
      Slot<Integer> outCooldown = slots.integer("ScaleOutCooldown");
      Slot<Integer> inCooldown = slots.integer("ScaleInCooldown");
      Slot<Boolean> disablesIn = slots.bool("DisableScaleIn");
      return input ->
          new Tracking(
              target.require(input),
              outCooldown.get(input),
              inCooldown.get(input),
              disablesIn.get(input));
    }
  }

  /** Checks a change, so that a request is carried out as a whole or not at all. Waits. */
  void check(ScalableResource resource, Change change) {
    if (change.isDisabled) {
      return;
    }
    Parameters present = documents.find(ScalingService.TARGET, resource.key());
    if (present == null && (change.least == null || change.most == null || change.policy == null)) {
      throw ApiException.validation(
          "MinimumUnits, MaximumUnits and ScalingPolicyUpdate are needed to switch on auto"
              + " scaling");
    }
    ScalingService.checkBounds(
        change.least != null ? change.least : bound(present, "MinCapacity"),
        change.most != null ? change.most : bound(present, "MaxCapacity"));
    if (change.policy != null) {
      service.checkNewTarget(resource, change.policy.tracking.target);
      ScalingService.checkCooldown(
          Objects.requireNonNullElse(change.policy.tracking.inCooldown, 0));
      ScalingService.checkCooldown(
          Objects.requireNonNullElse(change.policy.tracking.outCooldown, 0));
    }
  }

  private static long bound(@Nullable Parameters target, String name) {
    return Objects.requireNonNull(target).integer(name);
  }

  /** Carries out a change that was checked. Waits. */
  void change(ScalableResource resource, Change change) {
    if (change.isDisabled) {
      targets.deregister(resource);
      return;
    }
    if (change.least != null || change.most != null) {
      Map<String, Object> target = resource.members();
      target.put("MinCapacity", change.least);
      target.put("MaxCapacity", change.most);
      service.register(new Parameters(target));
    }
    if (change.policy != null) {
      put(resource, change.policy);
    }
  }

  private void put(ScalableResource resource, Policy policy) {
    String metric = resource.metricType();
    String name = policy.name == null ? metric + ":" + resource.id() : policy.name;
    for (Parameters present : documents.list(ScalingService.POLICY, resource.key() + "|")) {
      if (!present.text("PolicyName").equals(name)) {
        targets.deletePolicy(resource, present.text("PolicyName"));
      }
    }
    Map<String, Object> tracking = new LinkedHashMap<>();
    tracking.put("TargetValue", policy.tracking.target);
    tracking.put("PredefinedMetricSpecification", Map.of("PredefinedMetricType", metric));
    tracking.put("ScaleOutCooldown", policy.tracking.outCooldown);
    tracking.put("ScaleInCooldown", policy.tracking.inCooldown);
    tracking.put("DisableScaleIn", policy.tracking.disablesIn);
    tracking.values().removeIf(Objects::isNull);
    Map<String, Object> put = resource.members();
    put.put("PolicyName", name);
    put.put("PolicyType", "TargetTrackingScaling");
    put.put(CONFIGURATION, tracking);
    service.execute("PutScalingPolicy", new Parameters(put));
  }

  /** The target and the tracking policy of a resource; null if it has no target. Waits. */
  @Nullable Change present(ScalableResource resource) {
    Parameters target = documents.find(ScalingService.TARGET, resource.key());
    if (target == null) {
      return null;
    }
    return new Change(
        target.integer("MinCapacity"),
        target.integer("MaxCapacity"),
        false,
        target.text("RoleARN"),
        documents.list(ScalingService.POLICY, resource.key() + "|").stream()
            .map(each ->
                new Policy(each.text("PolicyName"), Tracking.of(each.structure(CONFIGURATION))))
            .findFirst()
            .orElse(null));
  }

  /** The result of {@link #present} as responses have it. */
  static AnswerMembers describe(@Nullable Change present) {
    if (present == null) {
      return new AnswerMembers()
          .add("AutoScalingDisabled", true)
          .addStructures("ScalingPolicies", List.of());
    }
    return new AnswerMembers()
        .add("MinimumUnits", present.least)
        .add("MaximumUnits", present.most)
        .add("AutoScalingRoleArn", present.role)
        .addStructures(
            "ScalingPolicies",
            present.policy == null ? List.of() : List.of(policy(present.policy)));
  }

  private static AnswerMembers policy(Policy policy) {
    Tracking tracking = policy.tracking;
    return new AnswerMembers()
        .add("PolicyName", policy.name)
        .add(
            CONFIGURATION,
            new AnswerMembers()
                .add("DisableScaleIn", Objects.requireNonNullElse(tracking.disablesIn, false))
                .add("ScaleInCooldown", (long) Objects.requireNonNullElse(tracking.inCooldown, 0))
                .add("ScaleOutCooldown", (long) Objects.requireNonNullElse(tracking.outCooldown, 0))
                .add("TargetValue", tracking.target));
  }
}
