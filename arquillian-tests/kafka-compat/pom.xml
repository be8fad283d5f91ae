<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-arquillian-tests</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-kafka-compat</artifactId>
  <name>Milena: our log and Apache Kafka's tools and files</name>
  <properties>
    <milena.second-tier-only>true</milena.second-tier-only>
    <milena.second-tier.groups>any() | none()</milena.second-tier.groups>
  </properties>
  <dependencies>
    <!-- only for the order of the build: its class path must never reach this one -->
    <dependency><groupId>org.milena</groupId><artifactId>milena-kafka-libs</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-core</artifactId><scope>test</scope></dependency>
    <dependency><!-- the whole broker in this JVM, and a client that speaks frames -->
      <groupId>org.milena</groupId><artifactId>milena-embedded-broker</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-broker-in-memory</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- An application server provides it. Without it, the segment caches of a cluster fail to start and retry for ever. -->
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables><milena.test.kafka.libs>${project.basedir}/../kafka-libs/target</milena.test.kafka.libs></systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
