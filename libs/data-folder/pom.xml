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
  <artifactId>data-folder</artifactId>
  <name>anvil-data-folder</name>
  <description>The files in the data folder of an instance, which the server writes and commands read</description>

  <dependencies>
    <dependency>
      <groupId>dev.anvil</groupId>
      <artifactId>object-model</artifactId>
    </dependency>
  </dependencies>
</project>
