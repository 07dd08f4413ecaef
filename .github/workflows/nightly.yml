# Rehearses a release, and runs the long tests and the randomized tests with seeds that no earlier run has used.
# A failure prints the seed to replay.
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    name: long-${{ matrix.part }}
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        part: [simulator, model, browser, processes, applications, units]
    # The same container and tools as in ci.yml.
    container:
      image: node:26-bookworm
      options: --init --cap-add SYS_ADMIN --security-opt apparmor=unconfined
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/toolchain
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/tools install e2e
      - run: bin/test --long ${{ matrix.part }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: long-${{ matrix.part }}
          path: |
            target/test.log
            **/target/*-reports
            **/target/test-output

  verify:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      # Runs the tests of bin/test, and also builds the other modules, the packages and the Javadoc.
      - run: mvn -B -ntp verify
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-reports-verify
          path: |
            **/target/*-reports
            **/target/test-output

  seeds:
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: fault-test-3
            seeds: 20
            command: bin/latchkey-faults --servers 3 --seed "$FIRST" --seeds "$SEEDS" --recovery-timeout 300
          - name: fault-test-5
            seeds: 20
            command: bin/latchkey-faults --servers 5 --seed "$FIRST" --seeds "$SEEDS" --recovery-timeout 300
          - name: rehearsal
            seeds: 10
            # Ubuntu restricts the user namespace in which the rehearsal mounts the servers' disks.
            # The prometheus package provides promtool.
            command: >-
              sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0 &&
              sudo apt-get update && sudo apt-get install -y --no-install-recommends haproxy prometheus &&
              bin/latchkey-rehearsal --seed "$FIRST" --seeds "$SEEDS"
    env:
      SEEDS: ${{ matrix.seeds }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the rehearsal upgrades from an earlier commit
      - uses: ./.github/actions/toolchain
      # The offset skips the seeds that the regular tests use. A re-run keeps its run number, and so its seeds.
      - name: Choose the seeds
        run: echo "FIRST=$((1000000 + GITHUB_RUN_NUMBER * SEEDS))" | tee -a "$GITHUB_ENV" "$GITHUB_STEP_SUMMARY"
      - run: ${{ matrix.command }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: ${{ matrix.name }}
          if-no-files-found: ignore
          path: |
            target/faults
            target/rehearsal/seed-*

  release-rehearsal:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: bin/release-rehearsal
      - uses: actions/upload-artifact@v7
        with:
          name: release-packages
          path: target/release-rehearsal/latchkey-*.tar.gz
          retention-days: 1

  images:
    needs: release-rehearsal
    uses: ./.github/workflows/images.yml
