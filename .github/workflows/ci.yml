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
      image: node:26-bookworm
      options: --init --cap-add SYS_ADMIN --security-opt apparmor=unconfined
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/toolchain
      # .ci/tools installs actionlint, helm and kubectl from conda-forge.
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
      - uses: ./.github/actions/toolchain
      - run: bin/test
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-reports-macos
          path: |
            target/test.log
            **/target/*-reports
            **/target/test-output
