name: Nightly

on:
  schedule:
    - cron: "23 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  nightly:
    strategy:
      fail-fast: false
      matrix:
        # One job would not finish within GitHub's limit of six hours.
        stages: [simulation, modules, server, faults, cluster, long upgrade pods]
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0 # the stage upgrade builds an earlier commit
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      # As root every test can run, and .ci/nightly fails if one is skipped. It installs the test
      # servers with the runner's conda and npm.
      - run: sudo env "PATH=$PATH:$CONDA/condabin" "JAVA_HOME=$JAVA_HOME" .ci/nightly ${{ matrix.stages }}
