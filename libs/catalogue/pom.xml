<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.anvil</groupId>
    <artifactId>anvil</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>catalogue</artifactId>
  <description>Objects, uploads, blobs and tasks as the catalogue describes them, and the client of the metadata service</description>

  <dependencies>
    <dependency>
      <groupId>dev.anvil</groupId>
      <artifactId>object-model</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.anvil</groupId>
      <artifactId>s3-protocol</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.anvil</groupId>
      <artifactId>service-runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.anvil</groupId>
      <artifactId>shared-proto</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.anvil</groupId>
      <artifactId>status</artifactId>
    </dependency>
  </dependencies>
</project>
