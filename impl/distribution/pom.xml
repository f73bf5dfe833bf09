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
  <artifactId>binnacle-distribution</artifactId>
  <name>Binnacle :: distribution</name>
  <description>Packages for Linux: archives, a Debian package and a container image</description>

  <properties>
    <lib.skip>false</lib.skip>
    <!-- The absolute path of an etcdctl to include in the image, with the etcdutl beside it. -->
    <image.etcdctl/>
    <!-- The files of the system that the packages are for; see build-packages. -->
    <packages.root>/</packages.root>
  </properties>

  <dependencies>
    <!-- What is provided goes only into lib/tools of the archives: campaign, bench, report and simulate. -->
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-simulation</artifactId>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <!-- Only the proof of the code needs it. -->
          <groupId>org.ow2.asm</groupId>
          <artifactId>asm-tree</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-fault-injection</artifactId>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>org.testcontainers</groupId>
          <artifactId>testcontainers</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.slf4j</groupId>
          <artifactId>slf4j-nop</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Also starts the members of the training run. -->
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-local-cluster</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- What the packages contain. -->
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-server</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-backup-commands</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-inspect</artifactId>
      <exclusions>
        <!-- A member logs with Logback. -->
        <exclusion>
          <groupId>org.slf4j</groupId>
          <artifactId>slf4j-nop</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-linearizability-checker</artifactId>
    </dependency>
    <!-- These write the packages, and are part of them because the checker and the inspector use them as well. -->
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-notices</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- The two jars have their native libraries under the same name, so no class path can have both. -->
            <id>ciphers</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/ciphers</outputDirectory>
              <overWriteReleases>true</overWriteReleases>
              <artifactItems>
                <artifactItem>
                  <groupId>software.amazon.cryptools</groupId>
                  <artifactId>AmazonCorrettoCryptoProvider</artifactId>
                  <version>${accp.version}</version>
                  <classifier>linux-x86_64</classifier>
                  <destFileName>amd64.jar</destFileName>
                </artifactItem>
                <artifactItem>
                  <groupId>software.amazon.cryptools</groupId>
                  <artifactId>AmazonCorrettoCryptoProvider</artifactId>
                  <version>${accp.version}</version>
                  <classifier>linux-aarch_64</classifier>
                  <destFileName>arm64.jar</destFileName>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>packages</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${packages.skip}</skip>
              <target xmlns:if="ant:if">
                <!-- Packages take two minutes, so `verify` and `install` create them only if the goal `package` is named too. -->
                <condition property="packages.requested">
                  <matches string="${sun.java.command}" pattern="\spackage(\s|$)"/>
                </condition>
                <java if:set="packages.requested" fork="true" resultproperty="packages.exit" outputproperty="packages.output"
                      classname="dev.binnacle.distribution.PackageCommand" classpathref="maven.test.classpath">
                  <jvmarg value="-XX:+UseSerialGC"/>
                  <sysproperty key="slf4j.provider" value="org.slf4j.helpers.NOP_FallbackServiceProvider"/>
                  <arg file="${project.basedir}"/>
                  <arg value="${project.version}"/>
                  <arg value="${project.build.outputTimestamp}"/>
                  <arg value="${image.etcdctl}"/>
                  <arg value="${packages.root}"/>
                  <arg pathref="maven.compile.classpath"/>
                </java>
                <!-- With -q, Maven shows the output of a process only as part of a failure. -->
                <fail if:set="packages.requested" message="the packages were not created: ${packages.output}">
                  <condition>
                    <not>
                      <equals arg1="${packages.exit}" arg2="0"/>
                    </not>
                  </condition>
                </fail>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Writes the list of parts, target/bom.json. -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>prepare-package</phase>
                <goals>
                  <goal>makeBom</goal>
                </goals>
                <configuration>
                  <outputFormat>json</outputFormat>
                  <projectType>application</projectType>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
