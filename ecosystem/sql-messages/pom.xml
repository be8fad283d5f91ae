<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-ecosystem</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-sql-messages</artifactId>
  <name>Milena: SQL, the messages between engine, WAR and console</name>
  <properties><milena.first-tier-only>true</milena.first-tier-only></properties>
  <dependencies>
    <!-- Each archive has its own. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>provided</scope></dependency>
  </dependencies>
</project>
