<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-jca-connector</artifactId>
  <packaging>pom</packaging>
  <name>Milena: JCA connector</name>
  <modules>
    <module>api</module>
    <module>spi</module>
    <module>cdi</module>
    <module>jdbc</module>
    <module>ra</module>
    <module>rar</module>
    <module>jms</module>
    <module>test-runtime</module>
    <module>test</module>
    <module>bom</module>
  </modules>
</project>
