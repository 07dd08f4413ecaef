<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.latchkey</groupId>
    <artifactId>latchkey</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>admin-ui</artifactId>
  <name>Latchkey admin UI</name>
  <description>The web UI as a jar of static files</description>

  <properties>
    <test.e2e.groups>e2e</test.e2e.groups>
  </properties>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <excludes>
          <!-- Type declarations and the sources of the bundle are not served to browsers. -->
          <exclude>**/*.d.ts</exclude>
          <exclude>admin-ui/css/**</exclude>
          <exclude>admin-ui/js/**</exclude>
          <exclude>admin-ui/vendor/chart.css</exclude>
        </excludes>
      </resource>
      <resource>
        <directory>src/main/generated</directory>
        <includes>
          <include>admin-ui/**</include>
        </includes>
      </resource>
    </resources>
  </build>
</project>
