<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-ejb-broker-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-embedded-broker</artifactId>
  <name>Milena: broker, fixtures for tests</name>
  <description>EmbeddedBroker, and the clusters, loads and checks that the tests of several modules share.</description>
  <dependencies>
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-core</artifactId></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-in-memory</artifactId></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-test-support</artifactId><scope>compile</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>provided</scope></dependency>
  </dependencies>
</project>
