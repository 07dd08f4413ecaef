# Fails if a shipped library has a known vulnerability. It scans the SBOMs instead of the POMs, because the tests
# deliberately use old clients.
name: Vulnerabilities

on:
  schedule:
    - cron: "43 3 * * *"
  pull_request:
    paths: ["**/pom.xml", "admin-ui/vendor/**"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  scan:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: mvn -B -ntp -Dquick -DskipTests -Dcyclonedx.skip=false -pl distribution -am package
      - uses: google/osv-scanner-action/osv-scanner-action@v2.5.0
        with:
          scan-args: |-
            --lockfile=distribution/target/latchkey.cdx.json
            --lockfile=admin-ui/vendor/admin-ui.cdx.json
