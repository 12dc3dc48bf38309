name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call: # by release.yml

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        include:
          # As root every test can run, and .ci/run fails if one is skipped.
          - { runner: ubuntu-24.04, privileged: true }
          - { runner: ubuntu-24.04-arm, privileged: false }
          - { runner: macos-15, privileged: false }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - if: runner.os == 'macOS'
        run: brew install shellcheck
      # .ci/run installs SeaweedFS and DuckDB with the runner's conda, and kinesalite with its npm.
      - if: matrix.privileged
        run: sudo env "PATH=$PATH:$CONDA/condabin" "JAVA_HOME=$JAVA_HOME" .ci/run
      - if: ${{ !matrix.privileged }}
        run: .ci/run
