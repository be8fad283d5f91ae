<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.milena</groupId>
    <artifactId>milena</artifactId>
    <version>0.4.0</version>
  </parent>
  <artifactId>milena-arquillian-tests</artifactId>
  <packaging>pom</packaging>
  <name>Milena :: tests against a real server</name>

  <modules>
    <module>support</module>
    <module>linkage</module>
    <module>server</module>
    <module>order-service</module>
    <module>benchmark</module>
    <module>connector</module>
    <module>kafka-libs</module>
    <module>clients</module>
    <module>kafka-compat</module>
  </modules>
</project>
