<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-benchmarks</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-benchmark-suite</artifactId>
  <name>Milena :: benchmarks :: suite</name>
  <properties>
    <version.artemis>2.43.0</version.artemis>
  </properties>
  <dependencies>
    <!-- Only for the build order. -->
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-distribution</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-kafka-libs</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-test-support</artifactId><version>${project.version}</version><scope>compile</scope></dependency>
    <!-- starts PostgreSQL -->
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-persistence</artifactId><type>test-jar</type><scope>compile</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- the real broker of the scene controller -->
    <dependency><groupId>org.milena</groupId><artifactId>milena-embedded-broker</artifactId><scope>compile</scope></dependency>
    <!-- Not of the type ejb, which Maven resolves only after packaging. -->
    <dependency><groupId>org.milena</groupId><artifactId>milena-ejb-broker</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId><scope>compile</scope></dependency>
    <!-- the scene jms. Artemis runs without a cluster or a database, and with the broker's versions of Netty and Caffeine -->
    <dependency><groupId>org.milena</groupId><artifactId>milena-jms-provider</artifactId></dependency>
    <dependency>
      <groupId>org.apache.activemq</groupId><artifactId>artemis-server</artifactId><version>${version.artemis}</version>
      <exclusions>
        <exclusion><groupId>org.jgroups</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.github.ben-manes.caffeine</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.apache.commons</groupId><artifactId>commons-dbcp2</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.activemq</groupId><artifactId>artemis-jakarta-client</artifactId><version>${version.artemis}</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>2.2.2</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <milena.test.checkout>${project.basedir}/../../..</milena.test.checkout>
            <java.util.logging.config.file>${project.build.outputDirectory}/logging.properties</java.util.logging.config.file>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <!-- For the script run. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration><outputFile>${project.build.directory}/classpath.txt</outputFile></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- The suite uses the persistence module's test classes, which are not compiled then. -->
      <id>no-tests</id>
      <activation><property><name>maven.test.skip</name></property></activation>
      <properties><maven.main.skip>true</maven.main.skip></properties>
    </profile>
    <profile>
      <!-- These dependencies only order the build. -->
      <id>archives-first</id>
      <activation><property><name>!built</name></property></activation>
      <dependencies>
        <dependency>
          <groupId>org.milena</groupId><artifactId>milena-ear</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.milena</groupId><artifactId>milena-jdbc</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.milena</groupId><artifactId>milena-xa-benchmark-ear</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
