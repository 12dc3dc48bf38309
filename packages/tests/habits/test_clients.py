"""However a client is configured, it reaches the worker's account and not the decoy."""

import os
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from unittest import mock

import boto3
import botocore
import partita as package
import pytest
from botocore.config import Config
from botocore.exceptions import ClientError, NoCredentialsError, ProfileNotFound
from shop import create, keys, put, tables

DECOY = os.environ["DECOY"]
DUMMY = {"aws_access_key_id": "dummy", "aws_secret_access_key": "dummy", "region_name": "ap-northeast-1"}
AT_IMPORT = boto3.client("dynamodb", endpoint_url=DECOY, **DUMMY)


@pytest.fixture(scope="module", autouse=True)
def table():
    create("Orders", AT_IMPORT, StreamSpecification={"StreamEnabled": True, "StreamViewType": "KEYS_ONLY"})


@pytest.mark.parametrize(
    "options",
    [
        DUMMY,
        {**DUMMY, "aws_access_key_id": "123456789012", "aws_session_token": "token"},
        {"endpoint_url": DECOY},
        {"endpoint_url": "https://dynamodb.invalid", "config": Config(proxies={"http": DECOY, "https": DECOY})},
        {"endpoint_url": DECOY, "config": Config(signature_version=botocore.UNSIGNED)},
    ],
)
def test_own_settings(options):
    put("Orders", "a", boto3.client("dynamodb", **options))
    assert keys("Orders") == keys("Orders", AT_IMPORT) == {"a"}
    assert len(boto3.client("dynamodbstreams", **options).list_streams(TableName="Orders")["Streams"]) == 1


def test_a_client_of_an_emulator_gets_an_active_table():
    assert [create("Local", AT_IMPORT)["TableStatus"], create("Default")["TableStatus"]] == ["ACTIVE", "CREATING"]


def test_a_cleared_environment_has_neither_aws_nor_the_real_key(partita_worker):
    with mock.patch.dict(os.environ, {"HOME": os.environ["HOME"], "http_proxy": DECOY}, clear=True):
        session = boto3.Session()
        put("Orders", "a", session.client("dynamodb"))
        assert session.get_credentials().access_key == partita_worker.id
    assert keys("Orders") == {"a"}


@pytest.mark.parametrize("name", ["default", "work", "single sign-on"])
def test_a_profile_of_the_developer_has_the_key_of_the_worker(name, partita_worker, monkeypatch):
    named = boto3.Session(profile_name=name)
    monkeypatch.setenv("AWS_PROFILE", name)
    for session in named, boto3.Session():
        assert (session.get_credentials().access_key, session.region_name) == (partita_worker.id, "us-east-1")
    assert "Orders" in tables(named.client("dynamodb"))


def test_other_profiles_are_as_the_suite_expects(tmp_path, monkeypatch):
    with pytest.raises(ProfileNotFound):
        boto3.Session(profile_name="missing")
    (tmp_path / "own").write_text("[work]\naws_access_key_id = OWN\naws_secret_access_key = own\n")
    monkeypatch.setenv("AWS_SHARED_CREDENTIALS_FILE", str(tmp_path / "own"))
    assert boto3.Session(profile_name="work").get_credentials().access_key == "OWN"
    with pytest.raises(ProfileNotFound):
        boto3.Session(profile_name="default")


def test_a_handler_never_sees_the_key():
    client, seen = boto3.client("dynamodb", aws_session_token="token", **DUMMY), set()
    client.meta.events.register("before-send", lambda request, **_: seen.update(request.headers))
    tables(client)
    assert seen & {"X-Amz-Target", "Authorization", "X-Amz-Security-Token"} == {"X-Amz-Target"}


def test_removed_keys_are_still_an_error(monkeypatch):
    monkeypatch.delenv("AWS_ACCESS_KEY_ID")
    with pytest.raises(NoCredentialsError):
        tables(boto3.Session().client("dynamodb"))


def test_a_child_process_and_the_servers_and_accounts_of_the_package(partita_worker, partita, tmp_path):
    create("Separate", boto3.client("dynamodb", **partita.client_options))
    (tmp_path / "sitecustomize.py").write_text("print('its own sitecustomize')")
    script = f"""
import conftest, boto3, shop
shop.put("Orders", "child", boto3.client("dynamodb", endpoint_url={DECOY!r}, **{DUMMY!r}))
print(*shop.tables(boto3.client("dynamodb", endpoint_url={partita.endpoint!r})))
"""
    environment = {**os.environ, "PYTHONPATH": f"{os.environ['PYTHONPATH']}{os.pathsep}{tmp_path}"}
    output = subprocess.check_output([sys.executable, "-c", script], env=environment, text=True)
    assert output.splitlines() == ["its own sitecustomize", "Separate"]
    with partita_worker.fork() as fork:
        put("Orders", "options", boto3.client("dynamodb", **fork.client_options))
        by_key = boto3.client("dynamodb", aws_access_key_id=fork.id, aws_secret_access_key="any")
        assert (keys("Orders", by_key), keys("Orders")) == ({"child", "options"}, {"child"})


def test_a_child_process_with_its_own_search_path(monkeypatch):
    script = f"import conftest, boto3, shop; print(*shop.tables(boto3.client('dynamodb', endpoint_url={DECOY!r})))"
    command, path = [sys.executable, "-c", script], os.pathsep.join(sys.path)
    assert "Orders" in subprocess.check_output(command, env={**os.environ, "PYTHONPATH": path}, text=True)
    monkeypatch.setenv("PYTHONPATH", path)
    assert "Orders" in subprocess.check_output(command, text=True)


class Broken(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_error(418)


def test_a_fake_server_of_the_suite():
    with HTTPServer(("127.0.0.1", 0), Broken) as server, pytest.raises(ClientError, match="418"):
        threading.Thread(target=server.handle_request, daemon=True).start()
        tables(boto3.client("dynamodb", endpoint_url=f"http://localhost:{server.server_port}"))


def test_an_allowed_endpoint():
    package.allow_endpoint(DECOY)
    assert keys("Orders", boto3.client("dynamodb", endpoint_url=DECOY + "/allowed")) == set()
