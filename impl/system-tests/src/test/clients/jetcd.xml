<?xml version="1.0" encoding="UTF-8"?>
<!-- Only names the libraries of JetcdDriver.java. The suite sets jetcd.version. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.binnacle</groupId>
  <artifactId>jetcd-driver</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>io.etcd</groupId>
      <artifactId>jetcd-core</artifactId>
      <version>${jetcd.version}</version>
    </dependency>
  </dependencies>
</project>
