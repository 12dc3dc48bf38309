name: Nightly

on:
  schedule:
    - cron: "23 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  random-tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0 # .ci/upgrade builds earlier commits
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - run: sudo apt-get update -qq && sudo apt-get install -y -qq nftables
      # As root, for network faults and full disks.
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/nightly
      - run: .ci/no-skips
