name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      parts:
        description: The parts of .ci/run, as a JSON array
        type: string
        required: true
      seed:
        description: The seed of the random tests. "new" chooses one, and the default is a fixed one for each test.
        type: string
        default: ""

permissions:
  contents: read

jobs:
  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      parts: ${{ inputs.parts || steps.changes.outputs.parts }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      # An unknown base, as after a forced push, counts as a change.
      - name: Add all browser tests if the dashboard has changed
        id: changes
        env:
          BASE: ${{ github.event.pull_request.base.sha || github.event.before || github.sha }}
        run: |
          parts='["quick", "integration"]'
          git diff --quiet "$BASE" HEAD -- dashboard || parts='["quick", "integration", "browser"]'
          echo "parts=$parts" >>"$GITHUB_OUTPUT"

  test:
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.plan.outputs.parts) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    # .ci/run installs Debian packages as root. It also mounts file systems and creates namespaces.
    container:
      image: node:26-bookworm
      options: --init --privileged
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      # Some checks run in an empty environment, so they must find the JDK without JAVA_HOME.
      - name: Prepare the container
        run: |
          mkdir -p /usr/lib/jvm
          ln -s "$JAVA_HOME" /usr/lib/jvm/temurin-25
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      # .ci/run installs actionlint and the S3 server for the tests of a replica with micromamba.
      - if: matrix.part == 'quick' || matrix.part == 'integration' || matrix.part == 'storage'
        uses: mamba-org/setup-micromamba@v3
      # The upgrade tests build each earlier release from source.
      - if: matrix.part == 'storage' || matrix.part == 'cluster' || matrix.part == 'machine' || matrix.part == 'docker'
        uses: actions/cache@v5
        with:
          path: target/releases
          key: releases-${{ matrix.part }}-${{ hashFiles('**/UpgradeTest.java', '**/RollingUpgradeTest.java', '.ci/machine') }}
      # In a container, $HOME is not the home directory that Maven uses.
      - uses: actions/cache@v5
        with:
          path: |
            ~/.m2
            /root/.m2
          key: maven-${{ matrix.part }}-${{ hashFiles('**/pom.xml', '.mvn/wrapper/*') }}
          restore-keys: maven-${{ matrix.part }}-
      # Each run continues from the inputs of the last one. A cache never changes, so every run saves a new one.
      - if: matrix.part == 'fuzz'
        uses: actions/cache/restore@v5
        with:
          path: target/fuzz/*/corpus
          key: fuzz-corpus-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: fuzz-corpus-
      - run: .ci/run "$PART"
        env:
          PART: ${{ matrix.part }}
          SEED: ${{ inputs.seed }}
      - if: matrix.part == 'fuzz' && !cancelled()
        uses: actions/cache/save@v5
        with:
          path: target/fuzz/*/corpus
          key: fuzz-corpus-${{ github.run_id }}-${{ github.run_attempt }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-${{ matrix.part }}
          path: |
            target/ci
            target/*-reports
            target/readers/*-reports
            target/browser
            target/fuzz/*/findings

  # Runs the README's two commands with the system's own Bash.
  macos:
    runs-on: macos-15
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./goto version
      - run: ./mvnw -B -ntp verify
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-real-macos
          path: target/*-reports

  # .ci/run can only build the image on stand-ins for its base images.
  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: docker build -f packaging/Dockerfile -t goto .
      - run: .ci/image docker goto

  # The quick part skips these checks if it cannot use micromamba in its container.
  deployment:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
      - run: sudo apt-get -qq update && sudo apt-get -qq -y install haproxy
      - run: packaging/test/run
