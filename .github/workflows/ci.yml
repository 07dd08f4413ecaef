name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    # Debian, because Ubuntu ships Chromium only as a snap. --init reaps the processes that tests kill. The other
    # options allow the rehearsal to mount file systems in a private namespace.
    container:
      image: node:24-bookworm
      options: --init --cap-add SYS_ADMIN --security-opt apparmor=unconfined
    steps:
      - uses: actions/checkout@v7
      - name: Install the JDK and Maven
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends openjdk-17-jdk-headless maven
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # .ci/tools installs actionlint, helm, kubectl and JDK 25 from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/run
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-reports
          path: |
            target/test.log
            **/target/*-reports
            **/target/test-output

  macos:
    runs-on: macos-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: bin/test
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-reports-macos
          path: |
            target/test.log
            **/target/*-reports
            **/target/test-output
