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
  <artifactId>memory-catalogue</artifactId>
  <!-- Its tests are in metadata-service, where the same cases run against PostgreSQL. -->
  <description>The catalogue of objects and uploads in memory, for the tests of the gateway</description>

  <dependencies>
    <dependency>
      <groupId>dev.anvil</groupId>
      <artifactId>catalogue</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.anvil</groupId>
      <artifactId>checksums</artifactId>
    </dependency>
  </dependencies>
</project>
