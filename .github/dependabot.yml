version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      maven:
        update-types: [minor, patch]
    ignore:
      # The libraries compile against the oldest supported Spring Boot, which determines these versions.
      - dependency-name: "org.springframework*"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      - dependency-name: "io.micrometer:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      - dependency-name: "io.projectreactor:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      - dependency-name: "com.zaxxer:HikariCP"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      - dependency-name: "org.yaml:snakeyaml"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      # Tests keep one client for each generation of the protocol.
      - dependency-name: "com.alibaba.nacos:*"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: npm
    directories:
      - /admin-ui/vendor
      - /admin-ui/vendor/looks
      - /config-center-server/src/test/typescript
      - /distribution/site
    schedule:
      interval: weekly
    groups:
      npm:
        update-types: [minor, patch]

  - package-ecosystem: github-actions
    directories:
      - /
      - /.github/actions/toolchain
    schedule:
      interval: weekly
    groups:
      actions:
        patterns: ["*"]
