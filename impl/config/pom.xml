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
  <artifactId>binnacle-config</artifactId>
  <name>Binnacle :: config</name>
  <description>The flags, variables and configuration file of a member, and its log formats</description>

  <dependencies>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-replication</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-raft</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-backup</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-transport</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-etcd</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
  </dependencies>
</project>
