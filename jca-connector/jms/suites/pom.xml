<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-jms-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-jms-suites</artifactId>
  <name>Milena: Jakarta Messaging, tests with JORAM, Spring and Artemis</name>
  <description>Runs the JORAM conformance tests, Spring JMS and a Spring Boot application on milena-jms.jar, and compares it with Artemis.</description>
  <properties>
    <milena.second-tier-only>true</milena.second-tier-only>
    <milena.second-tier.groups>any() | none()</milena.second-tier.groups>
    <version.artemis>2.43.0</version.artemis>
    <version.spring>7.1.1</version.spring>
  </properties>
  <dependencies>
    <dependency><groupId>org.milena</groupId><artifactId>milena-jms-provider</artifactId><scope>test</scope></dependency>
    <dependency><!-- only for the order of the build -->
      <groupId>org.milena</groupId><artifactId>milena-jms</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>jakarta.jms</groupId><artifactId>jakarta.jms-api</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>org.fusesource.joram-jms-tests</groupId><artifactId>joram-jms-tests</artifactId><version>1.0</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- JORAM's tests extend junit.framework.TestCase -->
    <dependency><groupId>junit</groupId><artifactId>junit</artifactId><version>3.8.2</version><scope>test</scope></dependency>
    <!-- relocates them from javax.jms to jakarta.jms -->
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm-commons</artifactId><version>9.9.1</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-jms</artifactId><version>${version.spring}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-context</artifactId><version>${version.spring}</version><scope>test</scope></dependency>
    <!-- the database of the Spring Boot application, and the agent that halts it -->
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-persistence</artifactId><type>test-jar</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jboss.byteman</groupId><artifactId>byteman</artifactId><version>${version.byteman}</version><scope>test</scope></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-embedded-broker</artifactId><scope>test</scope></dependency>
    <!-- The judge of generated programs. It runs without a cluster, a database or sockets, and with the broker's versions of Netty and Caffeine. -->
    <dependency>
      <groupId>org.apache.activemq</groupId><artifactId>artemis-server</artifactId><version>${version.artemis}</version><scope>test</scope>
      <exclusions>
        <exclusion><groupId>org.jgroups</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.github.ben-manes.caffeine</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.apache.commons</groupId><artifactId>commons-dbcp2</artifactId></exclusion>
        <exclusion><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId></exclusion>
        <exclusion><groupId>io.netty</groupId><artifactId>netty-transport-native-kqueue</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.activemq</groupId><artifactId>artemis-jakarta-client</artifactId><version>${version.artemis}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><!-- The tests are compiled against the provider's module, and run on the jar that ships. -->
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <classpathDependencyExcludes><exclude>org.milena:milena-jms-provider</exclude></classpathDependencyExcludes>
          <additionalClasspathElements><element>${project.basedir}/../jar/target/milena-jms.jar</element></additionalClasspathElements>
          <!-- The Spring Boot application has other versions of Spring, so a second Maven resolves its libraries. -->
          <systemPropertyVariables>
            <milena.version>${project.version}</milena.version>
            <milena.test.maven.home>${maven.home}</milena.test.maven.home>
            <milena.test.maven.repository>${settings.localRepository}</milena.test.maven.repository>
            <milena.test.maven.mode>offline=${settings.offline}</milena.test.maven.mode>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
