<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-arquillian-tests</artifactId><version>0.5.0</version></parent>
  <artifactId>milena-xa-benchmark</artifactId>
  <packaging>pom</packaging>
  <name>Milena :: benchmark :: XA and message-driven beans beside ActiveMQ Artemis</name>
  <description>An application that docs/benchmark/artemis.sh runs on WildFly, whose standalone-full.xml has an Artemis.</description>
  <modules>
    <module>web</module>
    <module>ear</module>
  </modules>
</project>
