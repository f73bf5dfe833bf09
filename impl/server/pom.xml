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
  <artifactId>binnacle-server</artifactId>
  <name>Binnacle :: server</name>
  <description>The process of a member: the command server, its threads, sockets and discovery</description>

  <properties>
    <lib.skip>false</lib.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-config</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-datadir</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-node</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-tls</artifactId>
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
      <groupId>dev.binnacle</groupId>
      <artifactId>binnacle-diagnosis</artifactId>
    </dependency>
    <dependency>
      <groupId>org.agrona</groupId>
      <artifactId>agrona</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
  </dependencies>
</project>
