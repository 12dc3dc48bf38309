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
  <artifactId>partita-console</artifactId>
  <description>The web console: static files and their handler.</description>

  <dependencies>
    <dependency><groupId>dev.partita</groupId><artifactId>partita-http</artifactId></dependency>
    <!-- services/console/check reads these versions. Neither library has dependencies. -->
    <dependency><groupId>org.webjars.npm</groupId><artifactId>preact</artifactId><version>10.26.4</version><scope>runtime</scope></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><version>1.6.30</version><scope>runtime</scope></dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>checks</id>
      <activation><property><name>!program.only</name></property></activation>
      <dependencies>
        <dependency><groupId>dev.partita</groupId><artifactId>partita-testing</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
