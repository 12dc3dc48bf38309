<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <!-- Only the class paths of RoundTrip.java, the linters and japicmp; not part of the build. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.partita</groupId>
  <artifactId>partita-round-trip</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <profiles>
    <profile>
      <id>round-trip</id>
      <activation><activeByDefault>true</activeByDefault></activation>
      <dependencies>
        <dependency>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>dynamodb</artifactId>
          <version>2.59.7</version>
          <exclusions>
            <!-- Streams of HTTP/2 events, which no operation here has. -->
            <exclusion><groupId>*</groupId><artifactId>eventstream</artifactId></exclusion>
          </exclusions>
        </dependency>
        <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><version>2.59.7</version></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>lint</id>
      <dependencies>
        <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>2.50.0</version></dependency>
        <dependency><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>0.14.3</version></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>compatibility</id>
      <dependencies>
        <dependency><groupId>com.github.siom79.japicmp</groupId><artifactId>japicmp</artifactId><version>0.27.0</version></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
