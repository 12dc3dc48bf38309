# Publishes a version when its tag is pushed; docs/internals/releasing.md explains how.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

jobs:
  version:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: .ci/release-notes "$GITHUB_REF_NAME"

  test:
    needs: version
    uses: ./.github/workflows/ci.yml

  # On a machine of each platform: the image contains a Java and a cache that only such a machine can make,
  # and is published only after it has run there.
  build:
    needs: version
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - run: mvn -B -DskipTests package
      - run: .ci/image/build
      - run: .ci/image/try cli/target/partita-*-image-*.tar
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: image-${{ runner.arch }}
          path: cli/target/partita-*-image-*.tar
          if-no-files-found: error
          compression-level: 0
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        # The archive has the native libraries of all platforms; one is enough.
        if: runner.arch == 'X64'
        with:
          name: archive
          path: cli/target/partita-*.tar.gz
          if-no-files-found: error
          compression-level: 0

  packages:
    needs: version
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - run: packages/build
      - run: packages/check archive npm
      # Two files have no platform; one copy of them is enough.
      - if: matrix.runner != 'ubuntu-24.04'
        run: rm packages/target/partita-[0-9]*.tgz
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: packages-${{ matrix.runner }}
          path: packages/target/partita-*
          if-no-files-found: error
          compression-level: 0

  publish:
    needs: [test, build, packages]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write # the release
      packages: write # the image
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0 # all tags
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          path: files
          merge-multiple: true
      - name: Push the image
        run: |
          podman login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          .ci/image/push "ghcr.io/${GITHUB_REPOSITORY,,}" "$GITHUB_REF_NAME" files/*-image-*.tar
      - name: Create the release
        run: |
          (cd files && sha256sum -- * | tee SHA256SUMS)
          .ci/release-notes "$GITHUB_REF_NAME" >notes.md
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "Partita ${GITHUB_REF_NAME#v}" \
            --notes-file notes.md files/*
