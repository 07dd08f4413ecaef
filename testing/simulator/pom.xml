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

  <artifactId>simulator</artifactId>
  <name>Latchkey simulator</name>
  <description>Deterministic simulation of the engine, the client port and the Java client under injected faults</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <test.e2e.groups>e2e</test.e2e.groups>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.latchkey</groupId>
      <artifactId>zab-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>io.latchkey</groupId>
      <artifactId>zab-engine</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.latchkey</groupId>
      <artifactId>lock-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.latchkey</groupId>
      <artifactId>config-center-server</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>${project.basedir}/../..</directory>
        <includes>
          <include>LICENSE</include>
        </includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- testing/faults reuses the reference model and the watch checker. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>tests</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
