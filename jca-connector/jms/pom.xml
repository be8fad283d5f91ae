<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-jca-connector</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-jms-parent</artifactId>
  <packaging>pom</packaging>
  <name>Milena: Jakarta Messaging</name>
  <modules>
    <module>provider</module>
    <module>jar</module>
    <module>ra</module>
    <module>rar</module>
    <module>suites</module>
  </modules>
</project>
