"""Runs the suites in ../habits, which are written for DynamoDB Local or moto, with partita_worker."""

import shutil
from pathlib import Path

from test_worker import python

HABITS = Path(__file__).resolve().parent.parent / "habits"


def run(tmp_path, variables, files, *settings):
    project = shutil.copytree(HABITS, tmp_path, dirs_exist_ok=True)
    options = [word for setting in ("partita_worker=true", *settings) for word in ("-o", setting)]
    result = python(project, variables, "-m", "pytest", *options, *files)
    assert result.returncode == 0, result.stdout
    return result.stdout


def test_with_resets(tmp_path, decoy):
    (tmp_path / ".aws").mkdir()
    keys = "aws_access_key_id = REAL\naws_secret_access_key = real\n"
    (tmp_path / ".aws/credentials").write_text(f"[default]\n{keys}[work]\n{keys}")
    (tmp_path / ".aws/config").write_text('[profile "single sign-on"]\nregion = eu-west-1\n')
    files = "test_scopes.py", "test_clients.py", "test_moto.py"
    run(tmp_path, {"DECOY": f"http://localhost:{decoy.server_port}"}, files)
    assert decoy.calls == ["/allowed"]


def test_without_resets(tmp_path):
    files = "test_moto.py", "test_moto_order.py", "test_moto_before_3.py", "test_in_order.py"
    run(tmp_path, {}, files, "partita_reset=false")
