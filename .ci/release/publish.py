#!/usr/bin/env python3
"""Publishes the files of a release to one place. It first checks the files for all places, and
skips what is already published, so it can be repeated. No address has a default.

  check                       publishes nothing
  archives OWNER/REPOSITORY   a GitHub release; needs gh and GH_TOKEN
  image NAME                  needs podman, REGISTRY_USER and REGISTRY_TOKEN
  npm REGISTRY                needs npm and NPM_TOKEN
  pypi UPLOAD_URL INDEX_URL   needs twine and PYPI_TOKEN
  maven PORTAL REPOSITORY     needs gpg, CENTRAL_TOKEN, SIGNING_KEY and SIGNING_PASSPHRASE
"""

from __future__ import annotations

import argparse
import base64
import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import central
from registries import fetch, is_published, secret
from release_files import Refusal, Release, digest

SCRIPTS = Path(__file__).resolve().parent.parent
ADDRESS_COUNTS = {"check": 0, "archives": 1, "image": 1, "npm": 1, "pypi": 2, "maven": 2}


def publish_archives(release: Release, work: Path, repository: str, files: list[Path]) -> None:
    """The release stays a draft until it has all its files."""

    def gh(*arguments: str | Path) -> str:
        return subprocess.check_output(["gh", "release", *arguments, "-R", repository], text=True)

    secret("GH_TOKEN")
    tag = f"v{release.version}"
    sums = work / "SHA256SUMS"
    sums.write_text("".join(f"{digest(f).hex()}  {f.name}\n" for f in files), "utf-8")
    releases = json.loads(gh("list", "--limit", "1000", "--json", "tagName,isDraft"))
    is_draft = {each["tagName"]: each["isDraft"] for each in releases}.get(tag)
    if is_draft is None:
        notes = subprocess.check_output([SCRIPTS / "release-notes", tag], text=True)
        (work / "notes.md").write_text(notes, "utf-8")
        title = f"Partita {release.version}"
        gh("create", tag, "--draft", "--verify-tag", "--title", title, "-F", work / "notes.md")
    elif not is_draft:
        published = gh("download", tag, "--pattern", sums.name, "--output", "-")
        is_published(tag, sums.read_text("utf-8"), published)
        return
    gh("upload", tag, "--clobber", *files, sums)
    gh("edit", tag, "--draft=false")


def publish_image(release: Release, work: Path, name: str) -> None:
    environment = {**os.environ, "REGISTRY_AUTH_FILE": str(work / "auth.json")}
    login = ["podman", "login", name.split("/")[0], "-u", secret("REGISTRY_USER")]
    token = secret("REGISTRY_TOKEN").encode()
    subprocess.run([*login, "--password-stdin"], input=token, env=environment, check=True)
    push = [str(SCRIPTS / "image/push"), name.lower(), f"v{release.version}"]
    subprocess.run([*push, *release.images], env=environment, check=True)


def publish_npm(release: Release, work: Path, registry: str) -> None:
    def numbers(version: str) -> list[int]:
        return [int(number) for number in re.findall(r"\d+", version)[:3]]

    secret("NPM_TOKEN")
    (work / "npmrc").write_text(f"{registry.partition(':')[2]}/:_authToken=${{NPM_TOKEN}}\n")
    command = ["npm", "publish", "--registry", f"{registry}/", "--userconfig", str(work / "npmrc")]
    for name, file in release.npm_packages.items():
        package = json.loads(fetch(f"{registry}/{name}") or "{}")
        version = package.get("versions", {}).get(release.version)
        integrity = "sha512-" + base64.b64encode(digest(file, "sha512")).decode()
        if not is_published(name, integrity, version and version["dist"].get("integrity", "")):
            latest = package.get("dist-tags", {}).get("latest", "0.0.0")
            tag = "latest" if numbers(release.version) >= numbers(latest) else "maintenance"
            options = ["--tag", tag, "--access", "public", "--loglevel", "warn"]
            subprocess.run([*command, *options, file], cwd=work, check=True)


def publish_wheels(release: Release, upload_url: str, index_url: str) -> None:
    environment = {**os.environ, "TWINE_PASSWORD": secret("PYPI_TOKEN")}
    command = ["twine", "upload", "--non-interactive", "--disable-progress-bar", "-u", "__token__"]
    page = fetch(f"{index_url}/partita/") or ""
    published = dict(re.findall(r"([^/\"]+\.whl)#sha256=([0-9a-f]+)", page))
    for wheel in release.wheels:
        if not is_published(wheel.name, digest(wheel).hex(), published.get(wheel.name)):
            target = ["--repository-url", f"{upload_url}/"]
            subprocess.run([*command, *target, wheel], env=environment, check=True)


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--files", type=Path, required=True, help="of .ci/release/build")
    parser.add_argument("--tag", required=True, help="such as v1.2.0")
    parser.add_argument("--commit", required=True, help="the full hash")
    parser.add_argument("place", choices=ADDRESS_COUNTS)
    parser.add_argument("addresses", nargs="*")
    options = parser.parse_args()
    addresses = [address.rstrip("/") for address in options.addresses]
    if len(addresses) != ADDRESS_COUNTS[options.place]:
        parser.error(f"{options.place} takes {ADDRESS_COUNTS[options.place]} addresses")
    release = Release(options.files.resolve(), options.tag.removeprefix("v"))
    files = release.verify(options.commit)
    with tempfile.TemporaryDirectory() as directory:
        work = Path(directory)
        if options.place == "archives":
            publish_archives(release, work, addresses[0], files)
        elif options.place == "image":
            publish_image(release, work, addresses[0])
        elif options.place == "npm":
            publish_npm(release, work, addresses[0])
        elif options.place == "pypi":
            publish_wheels(release, addresses[0], addresses[1])
        elif options.place == "maven":
            central.publish(release, work, addresses[0], addresses[1])
    print(f"{options.place}: done")


if __name__ == "__main__":
    try:
        main()
    except (Refusal, subprocess.CalledProcessError, FileNotFoundError) as failure:
        sys.exit(f"release: {failure}")
