<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-arquillian-tests</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-order-service</artifactId>
  <packaging>pom</packaging>
  <name>Milena :: sample :: order service</name>
  <description>An application of a user's: it knows Jakarta EE and the connector's API, nothing of the broker.</description>
  <modules>
    <module>ejb</module>
    <module>web</module>
    <module>ear</module>
  </modules>
</project>
