<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>shop</groupId>
  <artifactId>shop</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <aws-sdk.version>2.59.7</aws-sdk.version>
    <partita.version>0.1.0-SNAPSHOT</partita.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>software.amazon.awssdk</groupId><artifactId>dynamodb</artifactId><version>${aws-sdk.version}</version>
      <exclusions>
        <exclusion><groupId>*</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        <exclusion><groupId>*</groupId><artifactId>apache-client</artifactId></exclusion>
        <exclusion><groupId>*</groupId><artifactId>apache5-client</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><version>${aws-sdk.version}</version></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.1</version></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>5.14.4</version><scope>test</scope></dependency>
    <dependency><groupId>dev.partita</groupId><artifactId>partita-junit</artifactId><version>${partita.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration><compilerArgs><arg>-Xlint:all</arg><arg>-Werror</arg></compilerArgs></configuration>
      </plugin>
      <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.6.1</version></plugin>
    </plugins>
  </build>

  <profiles>
    <!-- On a machine without Java 25: mvn test -Dpartita.platform=linux-x64 -->
    <profile>
      <id>packaged-java</id>
      <activation><property><name>partita.platform</name></property></activation>
      <dependencies>
        <dependency>
          <groupId>dev.partita</groupId><artifactId>partita-runtime</artifactId><version>${partita.version}</version>
          <classifier>${partita.platform}</classifier><scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
