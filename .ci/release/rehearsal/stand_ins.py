"""Small files in place of those that this machine has not built."""

from __future__ import annotations

import io
import json
import tarfile
import zipfile
from pathlib import Path

from release_files import PLATFORMS, digest


def write_npm_runtime(file: Path, platform: str, version: str, note: str) -> None:
    system, processor = platform.split("-")
    manifest = {"name": f"partita-{platform}", "version": version, "description": note}
    content = json.dumps({**manifest, "os": [system], "cpu": [processor]}).encode()
    entry = tarfile.TarInfo("package/package.json")
    entry.size = len(content)
    with tarfile.open(file, "w:gz") as archive:
        archive.addfile(entry, io.BytesIO(content))


def write_wheel(file: Path, version: str, note: str) -> None:
    metadata = f"Metadata-Version: 2.1\nName: partita\nVersion: {version}\nSummary: {note}\n"
    with zipfile.ZipFile(file, "w") as wheel:
        wheel.writestr(f"partita-{version}.dist-info/METADATA", metadata)


def write(directory: Path, built: Path, version: str, note: str) -> None:
    """Completes the platform whose list is built to a release. The note is part of each file."""
    own_lines = built.read_text().splitlines()
    for platform, (tag, architecture) in PLATFORMS.items():
        is_own = platform == built.stem
        names = [f"partita-{version}-image-{architecture}.tar"] if architecture else []
        if not is_own:
            names += [f"partita-{version}-{platform}{end}" for end in (".tar.gz", ".cdx.json")]
            names.append(f"partita-runtime-{version}-{platform}.jar")
        for name in names:
            (directory / name).write_text(note)
        if not is_own:
            names.append(f"partita-{platform}-{version}.tgz")
            write_npm_runtime(directory / names[-1], platform, version, note)
            tag = tag.replace("2_*", "2_27").replace("*", "15_0")
            names.append(f"partita-{version}-py3-none-{tag}.whl")
            write_wheel(directory / names[-1], version, note)
        lines = own_lines if is_own else own_lines[:2]
        lines = lines + [f"{digest(directory / name).hex()}  {name}" for name in names]
        (directory / f"{platform}.build").write_text("\n".join(lines))
