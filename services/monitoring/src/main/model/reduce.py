#!/usr/bin/env python3
"""Writes the request constraints of CloudWatch and Application Auto Scaling as resources.

Run it with botocore installed after adding an operation, or to follow a newer API. It keeps the
types and constraints of the served operations' inputs. ServiceModelTest then reports members that
are neither used nor marked as unsupported in the overlay.
"""
import json
import pathlib
from typing import Any

import botocore
import botocore.loaders

RESOURCES = pathlib.Path(__file__).parent.parent / "resources/dev/partita/monitoring/validation"
TAGS = " ListTagsForResource TagResource UntagResource"
OPERATIONS = {
    "cloudwatch": "DeleteAlarms DescribeAlarmHistory DescribeAlarms DescribeAlarmsForMetric"
    " DescribeInsightRules DisableAlarmActions EnableAlarmActions GetInsightRuleReport"
    " GetMetricData GetMetricStatistics ListMetrics PutMetricAlarm SetAlarmState" + TAGS,
    "application-autoscaling": "DeleteScalingPolicy DeleteScheduledAction DeregisterScalableTarget"
    " DescribeScalableTargets DescribeScalingActivities DescribeScalingPolicies"
    " DescribeScheduledActions PutScalingPolicy PutScheduledAction RegisterScalableTarget" + TAGS,
}


def lines(entries: dict[str, dict[str, Any]]) -> str:
    return ",\n".join(f'"{name}": {json.dumps(entries[name])}' for name in sorted(entries))


def reduce(service: str, operation_names: str) -> None:
    model = botocore.loaders.Loader().load_service_model(service, "service-2")
    overlay = json.loads((RESOURCES / f"{service}-overlay.json").read_text())
    shapes: dict[str, dict[str, Any]] = {}

    def keep(reference: dict[str, str]) -> str:
        name = reference["shape"]
        source = model["shapes"][name]
        shape = {key: source[key] for key in ("type", "min", "max", "pattern", "enum") if key in source}
        shape.update({role: keep(source[role]) for role in ("member", "key", "value") if role in source})
        if "required" in source:
            shape["requiredMembers"] = source["required"]
        if "members" in source:
            shape["members"] = {
                member: "" if "unsupported" in overlay.get(f"{name}${member}", {}) else keep(target)
                for member, target in source["members"].items()
            }
        shapes[name] = shape
        return name

    operations: dict[str, dict[str, Any]] = {}
    for name in operation_names.split():
        source = model["operations"][name]
        operations[name] = {"input": keep(source["input"])}
        if any(error["shape"] == "MissingRequiredParameterException" for error in source.get("errors", [])):
            operations[name]["parameterErrors"] = True
    (RESOURCES / f"{service}.json").write_text(
        f'{{"generatedFrom": "botocore {botocore.__version__}",\n'
        f'"operations": {{\n{lines(operations)}\n}},\n"shapes": {{\n{lines(shapes)}\n}}}}\n'
    )


for service_name, names in OPERATIONS.items():
    reduce(service_name, names)
