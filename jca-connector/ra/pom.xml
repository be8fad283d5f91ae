<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-jca-connector</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-connector-ra</artifactId>
  <name>Milena: JCA connector, implementation</name>
  <description>The resource adapter around milena-client.</description>
  <properties>
    <milena.first-tier-only>true</milena.first-tier-only>
    <milena.test.module>milena-embedded-broker</milena.test.module>
  </properties>
  <dependencies>
    <dependency><groupId>org.milena</groupId><artifactId>milena-connector-api</artifactId></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-connector-spi</artifactId></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-client</artifactId></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-schema-client</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId></dependency>
    <dependency><groupId>org.eclipse.microprofile.config</groupId><artifactId>microprofile-config-api</artifactId></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-core</artifactId><scope>test</scope></dependency>
    <!-- The real registry, with Avro and Protobuf -->
    <dependency><groupId>org.milena</groupId><artifactId>milena-schema-registry</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.avro</groupId><artifactId>avro</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.eclipse</groupId><artifactId>yasson</artifactId><version>3.0.4</version><scope>test</scope></dependency>
    <!-- The judges of JSON payloads: Jackson 2 and 3, and Spring's serializers for both -->
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jsr310</artifactId><scope>test</scope></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>3.1.5</version><scope>test</scope></dependency>
    <dependency>
      <groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId><version>4.2.0</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-messaging</artifactId><version>7.1.1</version><scope>test</scope></dependency>
    <dependency>
      <groupId>org.springframework</groupId><artifactId>spring-context</artifactId><version>7.1.1</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><!-- A class of MicroProfile Config carries an annotation whose library is left out. -->
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration><compilerArgs combine.children="append"><arg>-Xlint:-classfile</arg></compilerArgs></configuration>
      </plugin>
      <plugin><!-- these tests wait more than they compute -->
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration><forkCount>2</forkCount></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><archive><manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest></archive></configuration>
      </plugin>
    </plugins>
  </build>
</project>
