<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.latchkey</groupId>
    <artifactId>latchkey</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>other-centers</artifactId>
  <name>Latchkey config center adapters</name>
  <description>Adapters for unmodified Spring Cloud Config, Apollo and Nacos clients, loaded by the server if present</description>

  <properties>
    <!-- The default tier of bin/test builds this module without the profile e2e-tests. -->
    <maven.test.skip>true</maven.test.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.latchkey</groupId>
      <artifactId>config-center-server</artifactId>
    </dependency>
    <dependency>
      <!-- Placeholders and profile expressions. The executable jar and latchkey-test bundle only those classes. -->
      <groupId>org.springframework</groupId>
      <artifactId>spring-core</artifactId>
      <version>7.1.1</version>
    </dependency>
    <dependency>
      <!-- Newer than Spring requires. -->
      <groupId>commons-logging</groupId>
      <artifactId>commons-logging</artifactId>
      <version>1.4.0</version>
    </dependency>
    <dependency>
      <!-- gRPC, for Nacos 2 and later clients. -->
      <groupId>io.vertx</groupId>
      <artifactId>vertx-grpc-server</artifactId>
      <exclusions>
        <exclusion>
          <!-- Needed only by generated stubs. -->
          <groupId>com.google.guava</groupId>
          <artifactId>guava</artifactId>
        </exclusion>
        <exclusion>
          <!-- Needed only for JSON-encoded messages, which Nacos clients do not send. -->
          <groupId>com.google.protobuf</groupId>
          <artifactId>protobuf-java-util</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>e2e-tests</id>
      <activation>
        <property>
          <name>!program</name>
        </property>
      </activation>
      <properties>
        <maven.test.skip>false</maven.test.skip>
      </properties>
      <dependencies>
        <dependency>
          <groupId>io.latchkey</groupId>
          <artifactId>config-center-server</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.latchkey</groupId>
          <artifactId>zab-engine</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.latchkey</groupId>
          <artifactId>lock-client</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.latchkey</groupId>
          <artifactId>lock-client</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- Its loaders are the reference for YAML and properties files. -->
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot</artifactId>
          <version>4.2.1</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.vertx</groupId>
          <artifactId>vertx-grpc-client</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- Activated by bin/latchkey-fuzz, so that no other build downloads Jazzer. -->
      <id>fuzz</id>
      <dependencies>
        <dependency>
          <groupId>com.code-intelligence</groupId>
          <artifactId>jazzer</artifactId>
          <version>0.30.0</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
