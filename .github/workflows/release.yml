# Publishes a version when its tag is pushed; docs/internals/releasing.md explains how.
# Started by hand on a branch, it only tests and builds.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  version:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - if: github.ref_type == 'tag'
        run: .ci/release-notes "$GITHUB_REF_NAME"

  test:
    needs: version
    uses: ./.github/workflows/ci.yml

  # On a machine of each platform: the packages and the image contain a Java and a cache that only such a
  # machine can make, and are published only after they have run there.
  build:
    needs: version
    strategy:
      fail-fast: false
      matrix:
        include:
          - { runner: ubuntu-24.04, parts: shared image }
          - { runner: ubuntu-24.04-arm, parts: image }
          - { runner: macos-15, parts: "" }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    env:
      PROJECT_URL: ${{ github.server_url }}/${{ github.repository }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - run: sed -n 's/^export \(npm_config_before=\)/\1/p' .ci/prepare.sh >>"$GITHUB_ENV"
      - run: .ci/release/build "$RUNNER_TEMP/files" ${{ matrix.parts }}
      - run: packages/check archive npm
      - if: contains(matrix.parts, 'image')
        run: .ci/image/try "$RUNNER_TEMP"/files/*-image-*.tar
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: files-${{ matrix.runner }}
          path: ${{ runner.temp }}/files
          if-no-files-found: error
          compression-level: 0

  check:
    needs: build
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          path: files
          merge-multiple: true
      - run: .ci/release/publish.py --files files --tag "$GITHUB_REF_NAME" --commit "$(git rev-parse HEAD)" check

  # Each place has its own job, with only its own secrets, which can be repeated by itself.
  archives:
    needs: [test, check]
    if: vars.PUBLISH_ARCHIVES == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          path: files
          merge-multiple: true
      - run: .ci/release/publish.py --files files --tag "$GITHUB_REF_NAME" --commit "$(git rev-parse HEAD)" archives "$GITHUB_REPOSITORY"
        env:
          GH_TOKEN: ${{ github.token }}

  image:
    needs: [test, check]
    if: vars.PUBLISH_IMAGE == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0 # all tags
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          path: files
          merge-multiple: true
      - run: .ci/release/publish.py --files files --tag "$GITHUB_REF_NAME" --commit "$(git rev-parse HEAD)" image "ghcr.io/$GITHUB_REPOSITORY"
        env:
          REGISTRY_USER: ${{ github.actor }}
          REGISTRY_TOKEN: ${{ github.token }}

  npm:
    needs: [test, check]
    if: vars.PUBLISH_NPM == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          path: files
          merge-multiple: true
      - run: .ci/release/publish.py --files files --tag "$GITHUB_REF_NAME" --commit "$(git rev-parse HEAD)" npm https://registry.npmjs.org
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}

  pypi:
    needs: [test, check]
    if: vars.PUBLISH_PYPI == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          path: files
          merge-multiple: true
      - run: pipx install twine==6.2.0
      - run: .ci/release/publish.py --files files --tag "$GITHUB_REF_NAME" --commit "$(git rev-parse HEAD)" pypi https://upload.pypi.org/legacy https://pypi.org/simple
        env:
          PYPI_TOKEN: ${{ secrets.PYPI_TOKEN }}

  maven:
    needs: [test, check]
    if: vars.PUBLISH_MAVEN == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    environment: release
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          path: files
          merge-multiple: true
      - run: .ci/release/publish.py --files files --tag "$GITHUB_REF_NAME" --commit "$(git rev-parse HEAD)" maven https://central.sonatype.com https://repo.maven.apache.org/maven2
        env:
          CENTRAL_TOKEN: ${{ secrets.CENTRAL_TOKEN }}
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
          SIGNING_PASSPHRASE: ${{ secrets.SIGNING_PASSPHRASE }}
