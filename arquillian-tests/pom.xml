<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.milena</groupId>
    <artifactId>milena</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>milena-arquillian-tests</artifactId>
  <packaging>pom</packaging>
  <name>Milena :: tests against a real server</name>

  <properties>
    <!-- The module app-servers unpacks them once. Tests only read them. -->
    <milena.servers>${maven.multiModuleProjectDirectory}/arquillian-tests/app-servers/target</milena.servers>
    <wildfly.skip>false</wildfly.skip>
    <payara.skip>true</payara.skip>
    <payara.groups>payara</payara.groups>
    <ee11.skip>true</ee11.skip>
  </properties>

  <modules>
    <module>support</module>
    <module>app-servers</module>
    <module>linkage</module>
    <module>server</module>
    <module>order-service</module>
    <module>connector</module>
    <module>acceptance</module>
    <module>kafka-libs</module>
    <module>clients</module>
    <module>kafka-compat</module>
    <module>benchmarks</module>
    <module>report</module>
  </modules>

  <profiles>
    <profile>
      <id>second-tier</id>
      <properties><payara.skip>false</payara.skip></properties>
    </profile>
    <profile>
      <id>long</id>
      <properties><payara.skip>false</payara.skip><payara.groups>any() | none()</payara.groups><ee11.skip>false</ee11.skip></properties>
    </profile>
  </profiles>
</project>
