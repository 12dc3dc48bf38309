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
    <!-- services/console/check reads these versions. -->
    <dependency><groupId>org.webjars.npm</groupId><artifactId>preact</artifactId><version>10.26.4</version><scope>runtime</scope></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><version>1.6.30</version><scope>runtime</scope></dependency>
    <!-- CodeMirror and what it imports. The exclusions drop version ranges, which would make the build unrepeatable. -->
    <dependency><groupId>org.webjars.npm</groupId><artifactId>codemirror__state</artifactId><version>6.7.1</version><scope>runtime</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>codemirror__view</artifactId><version>6.43.7</version><scope>runtime</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>codemirror__language</artifactId><version>6.12.4</version><scope>runtime</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>codemirror__commands</artifactId><version>6.10.4</version><scope>runtime</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>lezer__common</artifactId><version>1.5.2</version><scope>runtime</scope></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>lezer__highlight</artifactId><version>1.2.3</version><scope>runtime</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>marijn__find-cluster-break</artifactId><version>1.0.3</version><scope>runtime</scope></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>style-mod</artifactId><version>4.1.3</version><scope>runtime</scope></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>w3c-keyname</artifactId><version>2.2.8</version><scope>runtime</scope></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>crelt</artifactId><version>1.0.7</version><scope>runtime</scope></dependency>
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
