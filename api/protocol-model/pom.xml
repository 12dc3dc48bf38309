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
  <artifactId>partita-protocol-model</artifactId>
  <description>DynamoDB's API model, reduced at build time to what validating requests needs.</description>

  <dependencies>
    <!-- These are for the reducer alone, which runs in this build and is not in the jar. -->
    <dependency><groupId>dev.partita</groupId><artifactId>partita-json</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>software.amazon.api.models</groupId><artifactId>dynamodb</artifactId><scope>provided</scope>
      <!-- Smithy's own tools; only the JSON is read. -->
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>reduce</id>
            <!-- After the compiler, which the default lifecycle binds to the same phase first. -->
            <phase>compile</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${build.java}</executable>
              <classpathScope>compile</classpathScope>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-classpath</argument>
                <classpath/>
                <argument>dev.partita.protocol.model.reduce.ReduceModel</argument>
                <argument>${api-model.version}</argument>
                <argument>${project.build.outputDirectory}/dev/partita/protocol/model/dynamodb.model</argument>
                <argument>${project.basedir}/src/main/overlay/overlay.txt</argument>
                <argument>${project.basedir}/src/main/overlay/streams-model.txt</argument>
                <argument>${project.basedir}/src/main/overlay/streams.txt</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <includes><include>dev/partita/protocol/model/dynamodb.model</include></includes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
