<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-ecosystem</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-sql</artifactId>
  <packaging>war</packaging>
  <name>Milena: SQL</name>
  <properties><milena.test.module>milena-embedded-broker</milena.test.module></properties>
  <dependencies>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId></dependency>
    <dependency><groupId>org.eclipse.microprofile.config</groupId><artifactId>microprofile-config-api</artifactId></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-service-support</artifactId></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-sql-messages</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <!-- Only for org.milena.csv, which is copied into the WAR below. The whole jar would bring the broker's health checks as CDI beans. -->
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-api</artifactId><scope>provided</scope></dependency>
    <!-- Only so that it is built before: no class of Flink is loaded in the server. -->
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-sql-engine</artifactId><version>${project.version}</version><type>pom</type><scope>provided</scope>
      <exclusions>
        <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
  </dependencies>
  <build>
    <finalName>milena-sql</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <java.util.logging.config.file>${project.build.testOutputDirectory}/logging.properties</java.util.logging.config.file>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-war-plugin</artifactId>
        <configuration>
          <recompressZippedFiles>false</recompressZippedFiles>
          <!-- Netty's BOM gives BoringSSL's libraries the runtime scope, even when only the tests' broker needs them. -->
          <packagingExcludes>WEB-INF/lib/netty-*.jar</packagingExcludes>
          <webResources>
            <resource>
              <directory>../sql-engine/target/lib</directory><targetPath>WEB-INF/engine</targetPath>
              <!-- EngineJars takes these from WEB-INF/lib. -->
              <excludes>
                <exclude>jackson-annotations.jar</exclude><exclude>jackson-core.jar</exclude><exclude>jackson-databind.jar</exclude>
                <exclude>kafka-clients.jar</exclude><exclude>lz4-java.jar</exclude><exclude>snappy-java.jar</exclude><exclude>zstd-jni.jar</exclude>
                <exclude>milena-common.jar</exclude><exclude>slf4j-api.jar</exclude>
                <exclude>milena-sql-messages.jar</exclude>
              </excludes>
            </resource>
            <resource>
              <directory>../sql-engine/target</directory><targetPath>WEB-INF/engine</targetPath>
              <includes><include>milena-sql-engine-${project.version}.jar</include></includes>
            </resource>
            <resource>
              <directory>../../ejb-broker/api/target/classes</directory><targetPath>WEB-INF/classes</targetPath>
              <includes><include>org/milena/csv/**</include></includes>
            </resource>
          </webResources>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
