name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "23 0 * * *"
  workflow_call: # by release.yml

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15]
        stages: [lint quick, slow, upgrade package]
        include:
          # As root every test can run, and .ci/run fails if one is skipped.
          - { runner: ubuntu-24.04, privileged: true }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    env:
      CHECK_ALL: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' || github.ref_type == 'tag' }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0 # the stage upgrade builds the last release
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - if: runner.os == 'macOS'
        # What .ci/prepare.sh gets from apt-get elsewhere, and a Bash newer than 3.2.
        run: |
          brew install bash haproxy mypy prometheus shellcheck
          python3 -m venv "$RUNNER_TEMP/pyflakes"
          "$RUNNER_TEMP/pyflakes/bin/pip" install pyflakes==3.4.0
          ln -s "$RUNNER_TEMP/pyflakes/bin/pyflakes" "$(brew --prefix)/bin/pyflakes3"
      # .ci/run installs SeaweedFS, DuckDB and moto with the runner's conda, and kinesalite with its npm.
      - if: matrix.privileged
        run: sudo env "PATH=$PATH:$CONDA/condabin" "JAVA_HOME=$JAVA_HOME" "CHECK_ALL=$CHECK_ALL" .ci/run ${{ matrix.stages }}
      - if: ${{ !matrix.privileged }}
        run: .ci/run ${{ matrix.stages }}
