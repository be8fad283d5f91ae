<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-ejb-broker-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-ejb-broker</artifactId>
  <packaging>ejb</packaging>
  <name>Milena: broker, the EJB shell</name>
  <properties><milena.test.module>milena-embedded-broker</milena.test.module></properties>
  <dependencies>
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-api</artifactId></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-core</artifactId></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-persistence</artifactId></dependency>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId></dependency>
    <dependency><groupId>org.eclipse.microprofile.config</groupId><artifactId>microprofile-config-api</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-jms-provider</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-persistence</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><!-- As in persistence: H2's assertions fail during compaction, which the renewals of a bucket's ownership cause here. -->
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration><argLine>${milena.test.jvm.options} -da:org.h2.mvstore...</argLine></configuration>
      </plugin>
    </plugins>
  </build>
</project>
