<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-ecosystem</artifactId>
  <packaging>pom</packaging>
  <name>Milena: ecosystem</name>
  <modules>
    <module>schema-registry</module>
    <module>service-support</module>
    <module>connect</module>
    <module>sql-messages</module>
    <module>sql-engine</module>
    <module>sql</module>
  </modules>
  <properties>
    <version.flink>2.2.1</version.flink>
  </properties>
</project>
