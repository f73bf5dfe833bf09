<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.binnacle</groupId>
    <artifactId>binnacle-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>binnacle-testing</artifactId>
  <name>Binnacle :: testing</name>
  <description>An etcd cluster for JVM tests, with faults and a check of its history</description>

  <properties>
    <lib.skip>false</lib.skip>
    <!-- The tests are too short to gain from the optimizing compiler. -->
    <jvm.args.module>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</jvm.args.module>
    <maven.jar.forceCreation>true</maven.jar.forceCreation>
    <not.bundled>junit-*,opentest4j-*,apiguardian-*</not.bundled>
    <maven.javadoc.skip>false</maven.javadoc.skip>
  </properties>

  <dependencies>
    <!-- Not only the API: if a project names another version of JUnit, that version then wins for all parts. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>compile</scope>
    </dependency>
    <!-- Optional dependencies do not reach the class path of users. The jar contains them; see BundledLibraries. -->
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-server</artifactId>
      <optional>true</optional>
      <exclusions>
        <!-- It would replace the ciphers of the test's JVM. -->
        <exclusion>
          <groupId>software.amazon.cryptools</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <!-- A cluster for tests does not back up to S3. -->
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-backup-commands</artifactId>
      <optional>true</optional>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-linearizability-checker</artifactId>
      <optional>true</optional>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-translation</artifactId>
      <optional>true</optional>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-cluster</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.tukaani</groupId>
      <artifactId>xz</artifactId>
      <optional>true</optional>
    </dependency>
    <!-- Only for the build. -->
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-notices</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <excludes>
            <exclude>**/BundleCompressor*</exclude>
          </excludes>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>dev.binnacle.testing</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>bundle-libraries</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <fileset id="bundled" dir="${project.build.directory}/lib" excludes="${not.bundled}"/>
                <java classname="dev.binnacle.notices.LibraryNotices" classpathref="maven.test.classpath" fork="true" failonerror="true">
                  <arg file="${project.build.directory}"/>
                  <arg value="${toString:bundled}"/>
                </java>
                <zip destfile="${project.build.directory}/${project.build.finalName}.jar" update="true" compress="false"
                     keepcompression="true" modificationtime="2026-11-24T00:00:00">
                  <zipfileset dir="${project.build.directory}/lib" prefix="META-INF/binnacle-testing" excludes="${not.bundled}"/>
                  <zipfileset file="${project.build.directory}/THIRD-PARTY-NOTICES" prefix="META-INF"/>
                </zip>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>compress-libraries</id>
                <phase>package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <java classname="dev.binnacle.testing.BundleCompressor" classpathref="maven.compile.classpath" fork="true"
                          failonerror="true" maxmemory="3g">
                      <arg file="${project.build.directory}/${project.build.finalName}.jar"/>
                    </java>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
