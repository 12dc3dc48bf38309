"""Submits the manifest to a real Kubernetes API server that enforces the restricted profile."""

import copy
import json
import secrets
import subprocess
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from host import await_condition, run, started

Json = dict[str, Any]
NAMESPACE = "default"


def admit(manifest: Path, work: Path) -> dict[str, Json]:
    """Returns the stored objects, with the server's defaults, by kind and name."""
    token = secrets.token_hex()
    (work / "tokens.csv").write_text(f"{token},admin,1,system:masters\n")
    key = work / "accounts.key"
    run("openssl", "genrsa", "-out", key, "2048")
    kubectl = [
        "kubectl", "--kubeconfig=/dev/null", "--server=https://127.0.0.1:6443", f"--token={token}",
        f"--certificate-authority={work}/api/apiserver.crt", f"--cache-dir={work}/kubectl",
        "--warnings-as-errors",
    ]

    def create(pod: Json) -> subprocess.CompletedProcess[str]:
        command = [*kubectl, "create", "--dry-run=server", "-f", "-"]
        return subprocess.run(command, input=json.dumps(pod), text=True, capture_output=True)

    with ExitStack() as servers:
        servers.enter_context(started(work / "etcd.log", "etcd", f"--data-dir={work}/etcd"))
        servers.enter_context(started(
            work / "api.log", "kube-apiserver", "--etcd-servers=http://127.0.0.1:2379",
            "--bind-address=127.0.0.1", "--advertise-address=10.77.0.1", f"--cert-dir={work}/api",
            f"--token-auth-file={work}/tokens.csv", "--service-cluster-ip-range=10.96.0.0/24",
            "--service-account-issuer=https://localhost", f"--service-account-key-file={key}",
            f"--service-account-signing-key-file={key}",
        ))
        look = [*kubectl, "get", "namespace", NAMESPACE]
        await_condition(
            "the API server", lambda: subprocess.run(look, capture_output=True).returncode == 0)
        profile = [f"pod-security.kubernetes.io/{mode}=restricted" for mode in ("enforce", "warn")]
        run(*kubectl, "label", "namespace", NAMESPACE, *profile)
        run(*kubectl, "create", "serviceaccount", "default")
        stored = json.loads(run(*kubectl, "apply", "--validate=strict", "-o=json", "-f", manifest))
        objects = {f"{item['kind']}/{item['metadata']['name']}": item for item in stored["items"]}

        # The profile is enforced on pods, and no controller creates them here.
        pod = _first_pod(objects["StatefulSet/partita"])
        accepted = create(pod)
        if accepted.returncode != 0:
            raise RuntimeError(f"the API server rejects the pod: {accepted.stderr}")
        del pod["spec"]["containers"][0]["securityContext"]
        if "violates PodSecurity" not in create(pod).stderr:
            raise RuntimeError("the API server does not enforce the restricted profile")
    return objects


def _first_pod(stateful_set: Json) -> Json:
    pod: Json = copy.deepcopy(stateful_set["spec"]["template"])
    pod.update(apiVersion="v1", kind="Pod")
    pod["metadata"]["name"] = "partita-0"
    for claim in stateful_set["spec"]["volumeClaimTemplates"]:
        name = claim["metadata"]["name"]
        pod["spec"]["volumes"].append({"name": name, "persistentVolumeClaim": {"claimName": name}})
    return pod
