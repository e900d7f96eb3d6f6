name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      full:
        description: Also run the slow tests, with ".ci/run full"
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.full && 240 || 60 }}
    # .ci/run installs Debian packages as root. It also mounts file systems and creates namespaces.
    container:
      image: node:22-bookworm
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
      - run: .ci/run ${{ inputs.full && 'full' || '' }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports
          path: |
            target/ci
            target/*-reports
            target/lint/*-reports
            target/browser

  # .ci/run has no Docker engine, and can only build the image on stand-ins for its base images.
  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: docker build -f packaging/Dockerfile -t goto .
      - run: .ci/image docker goto

  # .ci/run skips these checks in its container, which has no micromamba.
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
