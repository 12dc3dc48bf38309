"""Creates the tables of moto's CloudFormation stacks in the worker's account too."""

from __future__ import annotations

from typing import Any

from . import _redirect


def follow_stacks() -> None:
    _redirect.patch("moto.dynamodb.models", "Table", "create_from_cloudformation_json", _create, required=False)
    _redirect.patch("moto.dynamodb.models", "DynamoDBBackend", "delete_table", _delete, required=False)


def _client(region: str) -> Any:
    from botocore.session import Session

    return Session().create_client("dynamodb", region, aws_access_key_id="partita", aws_secret_access_key="partita")


def _as_member(shape: Any, value: Any) -> Any:
    """A property of a template as a member of a request. Templates may quote numbers and booleans."""
    if shape.type_name == "structure":
        return {name: _as_member(shape.members[name], value[name]) for name in value if name in shape.members}
    if shape.type_name == "list":
        return [_as_member(shape.member, each) for each in value]
    if shape.type_name == "boolean":
        return str(value).lower() == "true"
    return int(value) if shape.type_name in ("integer", "long") else str(value)


def _create(original: Any, name: str, resource: dict[str, Any], *arguments: Any, **named: Any) -> Any:
    table = original(name, resource, *arguments, **named)
    if _redirect.moto_account is None:
        return table
    client = _client(table.region_name)

    def call(operation: str, members: dict[str, Any]) -> Any:
        shape = client.meta.service_model.operation_model(client.meta.method_to_api_mapping[operation]).input_shape
        return getattr(client, operation)(**_as_member(shape, {**members, "TableName": name}))

    properties = {key: value for key, value in resource["Properties"].items() if value not in (None, [])}
    # A template's key and policy are resources of moto, which the server does not know.
    members = {key: value for key, value in properties.items() if key not in ("SSESpecification", "ResourcePolicy")}
    if "StreamSpecification" in members:
        members["StreamSpecification"] = {**members["StreamSpecification"], "StreamEnabled": True}
    # The stack's StreamArn ends with this label.
    table.latest_stream_label = call("create_table", members)["TableDescription"].get("LatestStreamLabel")
    if str(properties.get("TimeToLiveSpecification", {}).get("Enabled")).lower() == "true":
        call("update_time_to_live", properties)
    return table


def _delete(original: Any, backend: Any, name: str) -> Any:
    table = original(backend, name)
    if _redirect.moto_account is not None:
        client = _client(backend.region_name)
        try:
            client.delete_table(TableName=name)
        except client.exceptions.ResourceNotFoundException:
            pass  # CloudFormation also accepts a table that was deleted behind its back.
    return table
