<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- No parent, because importing it would also import the versions of all libraries in this build. -->
  <groupId>io.latchkey</groupId>
  <artifactId>latchkey-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>latchkey-bom</name>
  <description>Bill of materials for Latchkey's artifacts</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>
  <url>https://latchkey.invalid</url>
  <developers>
    <developer>
      <name>The Latchkey project</name>
      <url>https://latchkey.invalid</url>
    </developer>
  </developers>
  <scm>
    <url>https://latchkey.invalid</url>
    <connection>scm:git:https://latchkey.invalid.git</connection>
  </scm>

  <build>
    <plugins>
      <plugin>
        <!-- Maven's default version is outdated. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-deploy-plugin</artifactId>
        <version>3.2.0</version>
      </plugin>
      <plugin>
        <!-- Declared so that 'mvn spotless:apply' can resolve the plugin prefix in every module. -->
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
      </plugin>
    </plugins>
  </build>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.latchkey</groupId>
        <artifactId>lock-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.latchkey</groupId>
        <artifactId>latchkey-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.latchkey</groupId>
        <artifactId>latchkey-microprofile-config</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.latchkey</groupId>
        <artifactId>latchkey-test</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.latchkey</groupId>
        <artifactId>config-center-server</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.latchkey</groupId>
        <artifactId>other-centers</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.latchkey</groupId>
        <artifactId>zab-engine</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.latchkey</groupId>
        <artifactId>certificates</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.latchkey</groupId>
        <artifactId>protocol</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.latchkey</groupId>
        <artifactId>admin-ui</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>
</project>
