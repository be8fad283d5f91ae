<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-ecosystem</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-schema-registry</artifactId>
  <name>Milena: schema registry</name>
  <properties><milena.test.module>milena-embedded-broker</milena.test.module></properties>
  <dependencies>
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-api</artifactId></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-schema-formats</artifactId></dependency>
    <!-- The broker of the tests needs the API of transactions. -->
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><!-- Guava's classes carry annotations whose library is left out -->
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration><compilerArgs combine.children="append"><arg>-Xlint:-classfile</arg></compilerArgs></configuration>
      </plugin>
    </plugins>
  </build>
</project>
