<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-ejb-broker-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-client</artifactId>
  <name>Milena: client, plain Java</name>
  <description>Speaks to brokers in Kafka's protocol, without a server. Nothing of the broker may be a dependency, in tests neither, so that the broker can depend on it.</description>
  <properties><milena.first-tier-only>true</milena.first-tier-only></properties>
  <dependencies>
    <dependency><groupId>org.milena</groupId><artifactId>milena-common</artifactId></dependency>
    <!-- its records to send and their headers, which need nothing themselves -->
    <dependency><groupId>org.milena</groupId><artifactId>milena-connector-api</artifactId></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-protocol</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <!-- decompression in Java: native libraries can't be loaded from a RAR -->
    <dependency><groupId>io.airlift</groupId><artifactId>aircompressor</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><!-- the client tells brokers its version -->
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><archive><manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest></archive></configuration>
      </plugin>
    </plugins>
  </build>
</project>
