"""A pod of the StatefulSet under bubblewrap, started, probed and stopped as by the kubelet."""

import http.client
import json
import os
import re
import signal
import ssl
import subprocess
import tarfile
import threading
from dataclasses import dataclass
from pathlib import Path

from api_server import NAMESPACE, Json
from host import run
from network import GATEWAY, Network


@dataclass
class Image:
    root: Path
    config: Json

    @staticmethod
    def unpack(archive: Path, root: Path) -> "Image":
        blobs = root.with_name("archive")
        with tarfile.open(archive) as outer:
            outer.extractall(blobs)
        manifest = json.loads((blobs / "manifest.json").read_text())[0]
        root.mkdir()
        for layer in manifest["Layers"]:
            run("tar", "-xzf", blobs / layer, "-C", root)
        return Image(root, json.loads((blobs / manifest["Config"]).read_text())["config"])


class Pod:
    """Its claims last as long as the work directory. The secret is the directory of that name."""

    def __init__(
        self, name: str, objects: dict[str, Json], image: Image, network: Network, work: Path
    ) -> None:
        self.name, self.ready, self._network = name, False, network
        self.failure: str | None = None
        self._stopping = threading.Event()
        stateful_set = objects["StatefulSet/partita"]["spec"]
        self._spec = stateful_set["template"]["spec"]
        (self._container,) = self._spec["containers"]
        self._host = f"{name}.{stateful_set['serviceName']}.{NAMESPACE}.svc.cluster.local"
        self._namespace, self.address = network.attach(self._host)
        self._files = work / self._namespace
        self._files.mkdir()
        self._sandbox = self._root(image) + self._mounts(objects, work) + self._process(image)
        command = self._container.get("command", image.config["Entrypoint"])
        with (work / f"{name}.log").open("ab") as log:
            self._bubblewrap = subprocess.Popen(
                self._sandbox + command + self._container.get("args", []), stdout=log, stderr=log)
        threading.Thread(target=self._probe, daemon=True).start()

    def _root(self, image: Image) -> list[str]:
        domain = f"{NAMESPACE}.svc.cluster.local svc.cluster.local cluster.local"
        files = {
            "hosts": f"127.0.0.1 localhost\n{self.address} {self._host} {self.name}\n",
            "resolv.conf": f"search {domain}\nnameserver {GATEWAY}\noptions ndots:5\n",
        }
        options = [
            "ip", "netns", "exec", self._namespace, "bwrap", "--die-with-parent", "--unshare-pid",
            "--as-pid-1", "--unshare-ipc", "--unshare-uts", "--hostname", self.name,
            "--proc", "/proc", "--dev", "/dev", "--ro-bind", "/sys", "/sys",
            "--ro-bind", str(image.root / "opt"), "/opt", "--perms", "1777", "--dir", "/tmp",
            "--perms", "0755", "--dir", "/etc",
        ]
        # This machine's programs and libraries stand in for the base image.
        for directory in ("/usr", "/bin", "/sbin", "/lib", "/lib64", "/etc/alternatives"):
            options += ["--ro-bind-try", directory, directory]
        for file, text in files.items():
            (self._files / file).write_text(text)
            options += ["--ro-bind", str(self._files / file), f"/etc/{file}"]
        return options

    def _mounts(self, objects: dict[str, Json], work: Path) -> list[str]:
        volumes = {volume["name"]: volume for volume in self._spec["volumes"]}
        group = str(self._spec["securityContext"]["fsGroup"])
        options = []
        for mount in self._container["volumeMounts"]:
            volume = volumes.get(mount["name"])
            source = self._files / mount["name"] if volume else work / f"{mount['name']}-{self.name}"
            if not source.exists():
                source.mkdir()
                if volume and "secret" in volume:
                    for file in (work / volume["secret"]["secretName"]).iterdir():
                        (source / file.name).write_bytes(file.read_bytes())
                        (source / file.name).chmod(volume["secret"]["defaultMode"])
                elif volume and "configMap" in volume:
                    data = objects[f"ConfigMap/{volume['configMap']['name']}"]["data"]
                    for name, text in data.items():
                        (source / name).write_text(text)
                elif volume and "emptyDir" not in volume:
                    raise RuntimeError(f"unsupported volume: {volume}")
                run("chgrp", "-R", group, source)
                source.chmod(0o2775)
            kind = "--ro-bind" if mount.get("readOnly") else "--bind"
            options += [kind, str(source), mount["mountPath"]]
        if self._container["securityContext"].get("readOnlyRootFilesystem"):
            options += ["--remount-ro", "/"]
        return options

    def _process(self, image: Image) -> list[str]:
        fields = {"metadata.name": self.name, "metadata.namespace": NAMESPACE}
        variables: dict[str, str] = {}
        for entry in self._container["env"]:
            if "valueFrom" in entry:
                variables[entry["name"]] = fields[entry["valueFrom"]["fieldRef"]["fieldPath"]]
            else:
                variables[entry["name"]] = re.sub(
                    r"\$\((\w+)\)", lambda use: variables.get(use[1], use[0]), entry["value"])
        options = ["--clearenv", "--chdir", image.config["WorkingDir"]]
        for name, value in [entry.split("=", 1) for entry in image.config["Env"]]:
            variables.setdefault(name, value)
        for name, value in variables.items():
            options += ["--setenv", name, value]
        user = self._spec["securityContext"]
        return options + [
            "setpriv", f"--reuid={user['runAsUser']}", f"--regid={user['runAsGroup']}",
            f"--groups={user['fsGroup']}", "--bounding-set=-all", "--inh-caps=-all",
            "--no-new-privs",
        ]

    def _passes(self, probe: Json) -> bool:
        get = probe["httpGet"]
        if get["scheme"] != "HTTPS":
            raise RuntimeError(f"unsupported probe: {probe}")
        port = {port["name"]: port["containerPort"] for port in self._container["ports"]}[get["port"]]
        # The kubelet verifies no certificate.
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
        connection = http.client.HTTPSConnection(
            self.address, port, timeout=probe["timeoutSeconds"], context=tls)
        try:
            connection.request("GET", get["path"])
            return 200 <= connection.getresponse().status < 400
        except (OSError, http.client.HTTPException):
            return False
        finally:
            connection.close()

    def _watch(self, kind: str) -> None:
        probe, failures = self._container[f"{kind}Probe"], 0
        while not self._stopping.wait(probe["periodSeconds"]):
            failures = 0 if self._passes(probe) else failures + 1
            if self._bubblewrap.poll() is not None and not self._stopping.is_set():
                self.failure = f"ended with status {self._bubblewrap.returncode}"
            if kind == "readiness":
                self.ready = failures == 0 or (self.ready and failures < probe["failureThreshold"])
            elif failures >= probe["failureThreshold"]:
                self.failure = f"failed its {kind} probe"
            elif kind == "startup" and failures == 0:
                return

    def _probe(self) -> None:
        self._watch("startup")
        threading.Thread(target=self._watch, args=("liveness",), daemon=True).start()
        self._watch("readiness")

    def is_endpoint(self) -> bool:
        if self.failure:
            raise RuntimeError(f"{self.name} {self.failure}")
        return self.ready and not self._stopping.is_set()

    def delete(self) -> None:
        """Runs the hook and sends SIGTERM, which must end the server with 0 in the grace period."""
        self.is_endpoint()
        self._stopping.set()
        run(*self._sandbox, *self._container["lifecycle"]["preStop"]["exec"]["command"])
        os.kill(int(run("pgrep", "-P", str(self._bubblewrap.pid))), signal.SIGTERM)
        status = self._bubblewrap.wait(self._spec["terminationGracePeriodSeconds"])
        if status != 0:
            raise RuntimeError(f"{self.name} ended with status {status} after SIGTERM")
        self._network.detach(self._host, self._namespace)
