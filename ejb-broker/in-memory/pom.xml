<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-ejb-broker-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-broker-in-memory</artifactId>
  <name>Milena: broker, without a database</name>
  <description>The stores in memory and the start without a server, which milena-test and the project's own test broker share.</description>
  <dependencies>
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-core</artifactId></dependency>
  </dependencies>
</project>
