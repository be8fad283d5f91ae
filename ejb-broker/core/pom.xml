<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-ejb-broker-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-broker-core</artifactId>
  <name>Milena: broker, plain Java</name>
  <description>Everything the broker does, without a server: no Jakarta type is on this module's class path.</description>
  <dependencies>
    <dependency><groupId>org.milena</groupId><artifactId>milena-common</artifactId></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-schema-client</artifactId></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-api</artifactId></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-protocol</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId></dependency>
    <dependency><groupId>org.bitbucket.b_c</groupId><artifactId>jose4j</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId></dependency>
    <dependency><!-- with JGroups; the API of transactions is the server's -->
      <groupId>org.infinispan</groupId><artifactId>infinispan-core</artifactId><version>${version.infinispan}</version>
      <exclusions><exclusion><groupId>jakarta.transaction</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><!-- without them the compiler warns about each annotation on Infinispan's classes -->
      <groupId>org.infinispan</groupId><artifactId>infinispan-component-annotations</artifactId><version>${version.infinispan}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>jakarta.transaction</groupId><artifactId>jakarta.transaction-api</artifactId><version>2.0.1</version><scope>provided</scope></dependency>
    <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId><version>4.0.2</version></dependency>
    <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>1.8</version></dependency>
  </dependencies>
</project>
