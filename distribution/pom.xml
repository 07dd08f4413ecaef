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

  <artifactId>distribution</artifactId>
  <name>Latchkey distribution</name>
  <description>The executable jar, archive and Debian package</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.latchkey</groupId>
      <artifactId>cli</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>${project.basedir}/..</directory>
        <includes>
          <include>LICENSE</include>
        </includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>inside</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <projectType>application</projectType>
              <outputFormat>json</outputFormat>
              <outputName>latchkey.cdx</outputName>
              <includeProvidedScope>false</includeProvidedScope>
              <skipAttach>true</skipAttach>
              <skipNotDeployed>false</skipNotDeployed>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>program</id>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <skip>${shade.skip}</skip>
              <outputFile>${project.build.directory}/latchkey.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <excludes>
                  <!-- Unused native TLS and QUIC code, a third of the jar's size. -->
                  <exclude>io.netty:netty-tcnative-*</exclude>
                  <exclude>io.netty:netty-codec-native-quic</exclude>
                  <!-- The unused Protocol Buffers format, which is most of that library's size. -->
                  <exclude>io.prometheus:prometheus-metrics-exposition-formats</exclude>
                </excludes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>META-INF/*.DSA</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/maven/**</exclude>
                    <!-- Replaced by the combined files in src/main/program. -->
                    <exclude>META-INF/LICENSE*</exclude>
                    <exclude>META-INF/NOTICE*</exclude>
                    <exclude>**/module-info.class</exclude>
                    <exclude>META-INF/services/io.vertx.core.spi.JsonFactory</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- Only the pure Java implementation of LZ4 is used. -->
                  <artifact>at.yawk.lz4:*</artifact>
                  <excludes>
                    <exclude>net/jpountz/util/darwin/**</exclude>
                    <exclude>net/jpountz/util/linux/**</exclude>
                    <exclude>net/jpountz/util/windows/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <!-- Only in the executable jar, because applications that embed the server may need Vert.x's JSON data binding. -->
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/services/io.vertx.core.spi.JsonFactory</resource>
                  <file>${project.basedir}/src/main/program/io.vertx.core.spi.JsonFactory</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/LICENSE</resource>
                  <file>${project.basedir}/../LICENSE</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/NOTICE</resource>
                  <file>${project.basedir}/src/main/program/NOTICE</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/licenses/README.txt</resource>
                  <file>${project.basedir}/src/main/program/licenses/README.txt</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/licenses/BSD-3-Clause.txt</resource>
                  <file>${project.basedir}/src/main/program/licenses/BSD-3-Clause.txt</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/licenses/EPL-2.0.txt</resource>
                  <file>${project.basedir}/src/main/program/licenses/EPL-2.0.txt</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/licenses/MIT.txt</resource>
                  <file>${project.basedir}/src/main/program/licenses/MIT.txt</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>io.latchkey.cli.Main</mainClass>
                  <manifestEntries>
                    <Implementation-Title>Latchkey</Implementation-Title>
                    <Implementation-Version>${project.version}</Implementation-Version>
                    <Multi-Release>true</Multi-Release>
                    <!-- The JVM options that Chronicle Queue requires. -->
                    <Add-Opens>java.base/java.lang.reflect java.base/sun.nio.ch</Add-Opens>
                    <Add-Exports>java.base/jdk.internal.ref</Add-Exports>
                    <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/main/assembly/archive.xml</descriptor>
              </descriptors>
              <finalName>latchkey-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <!-- For reproducible builds. -->
              <overrideUid>0</overrideUid>
              <overrideUserName>root</overrideUserName>
              <overrideGid>0</overrideGid>
              <overrideGroupName>root</overrideGroupName>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.vafer</groupId>
        <artifactId>jdeb</artifactId>
        <executions>
          <execution>
            <id>debian</id>
            <phase>package</phase>
            <goals>
              <goal>jdeb</goal>
            </goals>
            <configuration>
              <deb>[[buildDir]]/latchkey_[[version]]_all.deb</deb>
              <controlDir>${project.basedir}/src/main/debian/control</controlDir>
              <changesEnabled>false</changesEnabled>
              <attach>false</attach>
              <dataSet>
                <data>
                  <type>archive</type>
                  <src>${project.build.directory}/latchkey-${project.version}.tar.gz</src>
                  <includes>*/bin/latchkey,*/lib/**</includes>
                  <mapper>
                    <type>perm</type>
                    <strip>1</strip>
                    <prefix>/usr/share/latchkey</prefix>
                  </mapper>
                </data>
                <data>
                  <type>archive</type>
                  <src>${project.build.directory}/latchkey-${project.version}.tar.gz</src>
                  <includes>*/NOTICE,*/licenses/**,*/monitoring/**</includes>
                  <mapper>
                    <type>perm</type>
                    <strip>1</strip>
                    <prefix>/usr/share/doc/latchkey</prefix>
                  </mapper>
                </data>
                <data>
                  <type>link</type>
                  <symlink>true</symlink>
                  <linkName>/usr/share/latchkey/conf</linkName>
                  <linkTarget>/etc/latchkey</linkTarget>
                </data>
                <data>
                  <type>link</type>
                  <symlink>true</symlink>
                  <linkName>/usr/bin/latchkey</linkName>
                  <linkTarget>../share/latchkey/bin/latchkey</linkTarget>
                </data>
                <data>
                  <type>directory</type>
                  <src>${project.basedir}/conf</src>
                  <mapper>
                    <type>perm</type>
                    <prefix>/etc/latchkey</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/systemd/latchkey.service</src>
                  <dst>/usr/lib/systemd/system/latchkey.service</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/src/main/debian/completion</src>
                  <dst>/usr/share/bash-completion/completions/latchkey</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/src/main/debian/copyright</src>
                  <dst>/usr/share/doc/latchkey/copyright</dst>
                </data>
              </dataSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- bin/latchkey builds with -Dprogram, which skips the packages. -->
      <id>program</id>
      <activation>
        <property>
          <name>program</name>
        </property>
      </activation>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <assembly.skipAssembly>true</assembly.skipAssembly>
        <jdeb.skip>true</jdeb.skip>
      </properties>
    </profile>
  </profiles>
</project>
