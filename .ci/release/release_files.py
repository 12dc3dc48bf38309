"""The files of a release, as .ci/release/build has written them on each platform."""

from __future__ import annotations

import hashlib
import re
from dataclasses import dataclass
from pathlib import Path

# By platform: the pattern of its wheel's tag, and the architecture of its image.
PLATFORMS = {
    "linux-x64": ("manylinux_2_*_x86_64", "amd64"),
    "linux-arm64": ("manylinux_2_*_aarch64", "arm64"),
    "darwin-arm64": ("macosx_*_arm64", None),
}


class Refusal(Exception):
    """Why publishing has stopped."""


def digest(file: Path, algorithm: str = "sha256") -> bytes:
    return hashlib.new(algorithm, file.read_bytes()).digest()


@dataclass(frozen=True)
class Release:
    """Each property refuses to return an incomplete set of files."""

    directory: Path
    version: str

    def file(self, pattern: str) -> Path:
        found = list(self.directory.glob(pattern))
        if len(found) != 1:
            raise Refusal(f"expected one {pattern} in {self.directory}, found {len(found)}")
        return found[0]

    @property
    def archives(self) -> list[Path]:
        """Includes the bills of materials, and the npm package that is installed from a file."""
        ends = [f"-{p}{end}" for p in PLATFORMS for end in (".tar.gz", ".cdx.json")]
        return [self.file(f"partita-{self.version}{end}") for end in [".tar.gz", ".tgz", *ends]]

    @property
    def images(self) -> list[Path]:
        architectures = filter(None, (PLATFORMS[p][1] for p in PLATFORMS))
        return [self.file(f"partita-{self.version}-image-{a}.tar") for a in architectures]

    @property
    def npm_packages(self) -> dict[str, Path]:
        """By name. The last one depends on the others."""
        names = [f"partita-{p}" for p in PLATFORMS]
        runtimes = {name: self.file(f"{name}-{self.version}.tgz") for name in names}
        return {**runtimes, "partita": self.file(f"partita-{self.version}-registry.tgz")}

    @property
    def wheels(self) -> list[Path]:
        tags = [PLATFORMS[p][0] for p in PLATFORMS]
        return [self.file(f"partita-{self.version}-py3-none-{tag}.whl") for tag in tags]

    @property
    def junit(self) -> list[Path]:
        ends = ".pom", ".jar", "-sources.jar", "-javadoc.jar"
        return [self.file(f"partita-junit-{self.version}{end}") for end in ends]

    @property
    def runtimes(self) -> list[Path]:
        return [self.file(f"partita-runtime-{self.version}-{p}.jar") for p in PLATFORMS]

    def verify(self, commit: str) -> list[Path]:
        """Returns all files, if they are intact and were built as this version from this commit."""
        if not re.fullmatch(r"\d+\.\d+\.\d+", self.version):
            raise Refusal(f"{self.version} is not the version of a release")
        expected = [f"partita {self.version}", f"commit {commit}"]
        checksums = set()
        for platform in PLATFORMS:
            lines = self.file(f"{platform}.build").read_text("utf-8").splitlines()
            if lines[:2] != expected:
                raise Refusal(f"the build for {platform} is {lines[:2]}, not {expected}")
            checksums.update(lines[2:])
        files = self.archives + self.wheels + self.junit + self.runtimes
        files += [*self.npm_packages.values(), *self.images]
        for file in files:
            if f"{digest(file).hex()}  {file.name}" not in checksums:
                raise Refusal(f"{file.name} is not the file that was built")
        return sorted(files)
