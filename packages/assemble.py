"""Writes the packages of one platform. packages/build calls it."""

from __future__ import annotations

import base64
import hashlib
import json
import os
import platform
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
import zipfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

SOURCES = Path(__file__).resolve().parent
ARCHIVE_BYTES_MAX = 100_000_000
NATIVE_SUFFIXES = (".so", ".jnilib", ".dylib", ".dll")
# The public repository, to which the registries link.
PROJECT_URL = os.environ.get("PROJECT_URL")
# By the name of the distribution's directory of native libraries: npm's os and cpu.
PLATFORMS = {
    "linux-x86_64": ("linux", "x64"),
    "linux-aarch_64": ("linux", "arm64"),
    "macos-aarch_64": ("darwin", "arm64"),
}


@dataclass(frozen=True)
class Build:
    """A distribution with its Java and the native libraries of one platform."""

    home: Path

    @property
    def version(self) -> str:
        return self.home.name.removeprefix("partita-")

    @property
    def natives(self) -> str:
        (directory,) = (self.home / "lib/native").iterdir()
        return directory.name

    @property
    def platform(self) -> str:
        return "-".join(PLATFORMS[self.natives])


def files(directory: Path) -> list[Path]:
    return sorted(p for p in directory.rglob("*") if p.is_file() and "__pycache__" not in p.parts)


def shrink(build: Build, store: bool) -> None:
    """Drops other platforms' native libraries from the jars. With store, it also leaves all classes
    uncompressed: a whole jar compresses better than its entries do one by one."""
    system, processor = build.natives.split("-")
    own = processor + (".so" if system == "linux" else ".jnilib")
    for jar in (build.home / "lib").glob("*.jar"):
        with zipfile.ZipFile(jar) as source:
            names = source.namelist()
            foreign = {n for n in names if n.endswith(NATIVE_SUFFIXES) and not n.endswith(own)}
            if not foreign and not store:
                continue
            entries = [(e, source.read(e)) for e in source.infolist() if e.filename not in foreign]
        with zipfile.ZipFile(jar, "w") as target:
            for entry, content in entries:
                target.writestr(entry, content, zipfile.ZIP_STORED if store else None)


def write_bill_of_materials(build: Build, libraries: Path, output: Path) -> None:
    """Adds the Java runtime to Maven's CycloneDX document."""
    bill = json.loads(libraries.read_text(encoding="utf-8"))
    release = (build.home / "java/release").read_text(encoding="utf-8")
    (java_version,) = re.findall(r'(?m)^JAVA_VERSION="(.*)"$', release)
    bill["components"].append(
        {
            "type": "platform",
            "bom-ref": "openjdk",
            "name": "OpenJDK",
            "version": java_version,
            "licenses": [{"expression": "GPL-2.0-only WITH Classpath-exception-2.0"}],
        }
    )
    write_json(build.home / "bom.json", bill)
    write_json(output / f"partita-{build.version}-{build.platform}.cdx.json", bill)


def write_json(file: Path, content: object) -> None:
    file.write_text(json.dumps(content, indent=2) + "\n", encoding="utf-8")


def write_tar(file: Path, directories: dict[str, Path]) -> None:
    def without_owner(entry: tarfile.TarInfo) -> tarfile.TarInfo:
        entry.uid = entry.gid = 0
        entry.uname = entry.gname = ""
        entry.mtime = int(entry.mtime)
        return entry

    with tarfile.open(file, "w:gz", compresslevel=6) as archive:
        for name, directory in directories.items():
            archive.add(directory, name, filter=without_owner)


def write_archive(build: Build, output: Path) -> None:
    file = output / f"partita-{build.version}-{build.platform}.tar.gz"
    write_tar(file, {build.home.name: build.home})
    if file.stat().st_size >= ARCHIVE_BYTES_MAX:
        sys.exit(f"packages: {file.name} has {file.stat().st_size:,} bytes; the limit is 100 MB")


def write_npm_runtime(build: Build, output: Path) -> None:
    system, processor = PLATFORMS[build.natives]
    manifest: dict[str, object] = {
        "name": f"partita-{build.platform}",
        "version": build.version,
        "description": f"Partita's server and Java runtime for {build.platform}.",
        "license": "Apache-2.0 AND GPL-2.0-only WITH Classpath-exception-2.0",
        "os": [system],
        "cpu": [processor],
        "preferUnplugged": True,
    }
    if system == "linux":
        manifest["libc"] = ["glibc"]
    if PROJECT_URL:
        manifest["repository"] = {"type": "git", "url": f"git+{PROJECT_URL}.git"}
    with tempfile.TemporaryDirectory() as package:
        write_json(Path(package, "package.json"), manifest)
        write_tar(
            output / f"partita-{build.platform}-{build.version}.tgz",
            {"package/package.json": Path(package, "package.json"), "package/runtime": build.home},
        )


def write_npm_package(build: Build, package: Path, output: Path) -> None:
    """Only the package for a registry depends on the runtimes. Installed from a file, it would
    fetch those of the other platforms from whoever owns their names."""
    shutil.copy(build.home / "LICENSE", package)
    manifest = json.loads((package / "package.json").read_text(encoding="utf-8"))
    manifest["version"] = build.version
    if PROJECT_URL:
        manifest["repository"] = {"type": "git", "url": f"git+{PROJECT_URL}.git"}
    runtimes = {"partita-" + "-".join(names): build.version for names in PLATFORMS.values()}
    for_registry = {**manifest, "optionalDependencies": runtimes}
    for suffix, content in ("-registry", for_registry), ("", manifest):
        write_json(package / "package.json", content)
        command = ["npm", "pack", "--silent", "--ignore-scripts"]
        packed = subprocess.check_output(command, cwd=package, text=True).strip()
        shutil.move(package / packed, output / f"partita-{build.version}{suffix}.tgz")


def wheel_platform(build: Build) -> str:
    """On Linux, names the newest glibc that any binary needs; on macOS, this machine's version."""
    if build.natives.startswith("macos"):
        return f"macosx_{platform.mac_ver()[0].split('.')[0]}_0_arm64"
    glibc = 27  # RocksDB needs CXXABI_1.3.11, which older tags do not guarantee.
    for file in files(build.home):
        if file.suffix == ".so" or file.name in ("java", "jspawnhelper"):
            glibc = max([glibc, *map(int, re.findall(rb"GLIBC_2\.(\d+)", file.read_bytes()))])
    return f"manylinux_2_{glibc}_{platform.machine()}"


def write_wheel(build: Build, output: Path) -> None:
    version = build.version.replace("-SNAPSHOT", ".dev0")
    tag = f"py3-none-{wheel_platform(build)}"
    info = f"partita-{version}.dist-info"
    python = SOURCES / "python"
    members = {str(file.relative_to(python)): file for file in files(python / "partita")}
    members |= {f"partita/runtime/{f.relative_to(build.home)}": f for f in files(build.home)}
    members[f"{info}/entry_points.txt"] = python / "entry_points.txt"
    metadata = (python / "METADATA").read_text("utf-8").format(version=version)
    if PROJECT_URL:
        metadata = metadata.replace("\nSummary:", f"\nProject-URL: Source, {PROJECT_URL}\nSummary:")
    texts = {
        f"{info}/METADATA": metadata,
        f"{info}/WHEEL": "Wheel-Version: 1.0\nGenerator: partita\n"
        f"Root-Is-Purelib: false\nTag: {tag}\n",
    }
    record = []
    with zipfile.ZipFile(output / f"partita-{version}-{tag}.whl", "w") as wheel:

        def add(name: str, content: bytes, mode: int) -> None:
            entry = zipfile.ZipInfo(name)
            entry.external_attr = mode << 16
            wheel.writestr(entry, content, zipfile.ZIP_DEFLATED)
            digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=")
            record.append(f"{name},sha256={digest.decode()},{len(content)}\n")

        for name, file in members.items():
            add(name, file.read_bytes(), file.stat().st_mode)
        for name, text in texts.items():
            add(name, text.encode(), 0o100644)
        add(f"{info}/RECORD", "".join([*record, f"{info}/RECORD,,\n"]).encode(), 0o100644)


def write_junit_runtime(build: Build, output: Path) -> None:
    """A jar with the resources that partita-junit's ServerBundle unpacks."""
    name = f"dev/partita/junit/java-{build.natives}.zip"
    with tempfile.TemporaryDirectory() as work:
        java = Path(shutil.make_archive(f"{work}/java", "zip", build.home / "java"))
        jar = output / f"partita-runtime-{build.version}-{build.platform}.jar"
        with zipfile.ZipFile(jar, "w") as target:
            target.write(java, name)
            target.writestr(f"{name}.sha256", hashlib.sha256(java.read_bytes()).hexdigest())


def pack(build: Build, npm_package: Path, libraries: Path, output: Path) -> None:
    output.mkdir()
    write_bill_of_materials(build, libraries, output)
    write_npm_package(build, npm_package, output)
    writers = write_archive, write_npm_runtime, write_wheel, write_junit_runtime
    with ThreadPoolExecutor() as threads:
        for written in [threads.submit(writer, build, output) for writer in writers]:
            written.result()
    sums = [f"{hashlib.sha256(f.read_bytes()).hexdigest()}  {f.name}\n" for f in files(output)]
    (output / "SHA256SUMS").write_text("".join(sums), encoding="utf-8")


if __name__ == "__main__":
    step, home, *paths = sys.argv[1:]
    if step in ("shrink", "drop-natives"):
        shrink(Build(Path(home)), store=step == "shrink")
    else:
        pack(Build(Path(home)), *map(Path, paths))
