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

  <artifactId>rehearsal</artifactId>
  <name>Latchkey production rehearsal</name>
  <description>Operates a secured cluster and checks what its applications experience</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.latchkey</groupId>
      <artifactId>fault-test</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- The applications run as separate processes, with the libraries of the build under test. -->
      <groupId>io.latchkey</groupId>
      <artifactId>spring-boot-sample</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <!-- Orders this module after the other process tests, whose load would expire sessions with default timeouts. -->
      <groupId>io.latchkey</groupId>
      <artifactId>delivery-tests</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <id>processes</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
