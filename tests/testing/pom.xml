<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.partita</groupId>
    <artifactId>partita-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>partita-testing</artifactId>
  <description>A model of DynamoDB, seeded generators and fault injection for tests.</description>

  <dependencies>
    <!-- The reference model shares no class with the product: no other Partita module belongs here. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/c</directory>
        <targetPath>dev/partita/testing/powerloss</targetPath>
      </resource>
    </resources>
  </build>

  <profiles>
    <!-- CI runs the slow tests of this module only when it has changed. -->
    <profile>
      <id>unchanged</id>
      <activation><property><name>testing.self-tests</name><value>false</value></property></activation>
      <properties><skipTests>true</skipTests></properties>
    </profile>
  </profiles>
</project>
