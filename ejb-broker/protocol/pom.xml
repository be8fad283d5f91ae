<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-ejb-broker-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-protocol</artifactId>
  <name>Milena: protocol</name>
  <description>The keys, versions and schemas of Milena's private APIs, and message selectors, shared by the broker, the client and the tools.</description>
  <properties>
    <milena.first-tier-only>true</milena.first-tier-only>
    <version.artemis>2.43.0</version.artemis>
  </properties>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
    <!-- ArtemisSelectorTest compares selectors with these two, which need none of their libraries for that. -->
    <dependency>
      <groupId>org.apache.activemq</groupId><artifactId>artemis-selector</artifactId><version>${version.artemis}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.activemq</groupId><artifactId>artemis-commons</artifactId><version>${version.artemis}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
</project>
