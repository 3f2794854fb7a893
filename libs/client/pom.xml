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
  <artifactId>client</artifactId>
  <name>anvil-client</name>
  <description>The Java client of the gRPC API, the administration and the sign-in of Anvil</description>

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
      <artifactId>shared-proto</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.anvil</groupId>
      <artifactId>status</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <groupId>com.nimbusds</groupId>
      <artifactId>oauth2-oidc-sdk</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty</artifactId>
    </dependency>
  </dependencies>
</project>
