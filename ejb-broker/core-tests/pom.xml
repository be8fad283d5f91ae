<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-ejb-broker-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-broker-core-tests</artifactId>
  <name>Milena: broker, tests</name>
  <description>The tests of the broker's core. They need the embedded broker, which depends on the core, and no other module waits for them.</description>
  <properties><forkCount>2</forkCount></properties>
  <dependencies>
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-embedded-broker</artifactId><scope>test</scope></dependency>
    <dependency><!-- without them the compiler warns about each annotation on Infinispan's classes -->
      <groupId>org.infinispan</groupId><artifactId>infinispan-component-annotations</artifactId><version>${version.infinispan}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>jakarta.transaction</groupId><artifactId>jakarta.transaction-api</artifactId><version>2.0.1</version><scope>provided</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId></dependency>
    <dependency><groupId>com.puppycrawl.tools</groupId><artifactId>checkstyle</artifactId></dependency>
    <dependency><groupId>org.jetbrains.lincheck</groupId><artifactId>lincheck</artifactId><version>${version.lincheck}</version><scope>test</scope></dependency>
    <dependency><!-- Apache Kafka's own record classes, to compare ours with; never in product code -->
      <groupId>org.apache.kafka</groupId><artifactId>kafka-group-coordinator</artifactId><version>${version.kafka}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><!-- likewise -->
      <groupId>org.apache.kafka</groupId><artifactId>kafka-transaction-coordinator</artifactId><version>${version.kafka}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <java.util.logging.config.file>${project.basedir}/src/test/resources/logging.properties</java.util.logging.config.file>
            <!-- Kafka's clients log through the slf4j-simple that Checkstyle brings: megabytes that would bury a failure on the console. -->
            <org.slf4j.simpleLogger.logFile>${project.build.directory}/test-clients-${surefire.forkNumber}.log</org.slf4j.simpleLogger.logFile>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile><!-- ClassLoaderTest needs the optimizing compiler, and the simulations gain from it. -->
      <id>long</id>
      <properties><milena.test.jit.level>4</milena.test.jit.level></properties>
    </profile>
    <profile><!-- PIT mutates the classes of the modules that this one depends on. -->
      <id>mutation</id>
      <properties><crossModule>true</crossModule></properties>
    </profile>
  </profiles>
</project>
