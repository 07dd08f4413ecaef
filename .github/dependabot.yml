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
      # The supported Spring Boot lines determine these versions.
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
      # The documentation lists these client versions as tested.
      - dependency-name: "com.alibaba.nacos:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      - dependency-name: "com.ctrip.framework.apollo:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      - dependency-name: "org.apache.zookeeper:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      # Later versions change the order of test methods.
      - dependency-name: "org.apache.maven.plugins:maven-surefire-plugin"
        versions: ["[3.6,)"]
      - dependency-name: "org.apache.maven.plugins:maven-failsafe-plugin"
        versions: ["[3.6,)"]
      # Later versions require Maven 3.9.
      - dependency-name: "org.apache.maven.plugins:maven-enforcer-plugin"
        versions: ["[3.8,)"]
      - dependency-name: "org.apache.maven.plugins:maven-source-plugin"
        versions: ["[3.5,)"]
      - dependency-name: "org.codehaus.mojo:exec-maven-plugin"
        versions: ["[3.8,)"]
      # Later versions do not run on JDK 17.
      - dependency-name: "com.google.errorprone:error_prone_core"
        versions: ["[2.43,)"]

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
    ignore:
      # The client supports Node.js 18.
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    groups:
      actions:
        patterns: ["*"]
