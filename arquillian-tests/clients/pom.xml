<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.milena</groupId>
    <artifactId>milena-arquillian-tests</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>milena-clients-tests</artifactId>
  <name>Milena :: tests :: clients that must not notice</name>

  <properties>
    <milena.second-tier-only>true</milena.second-tier-only>
    <milena.second-tier.groups>any() | none()</milena.second-tier.groups>
    <milena.clients.required>${env.CI}</milena.clients.required>
    <milena.test.wildfly/>
    <milena.test.payara/>
    <milena.test.ear/>
    <kafka.libs>${project.basedir}/../kafka-libs/target</kafka.libs>
  </properties>

  <dependencies>
    <dependency><groupId>org.milena</groupId><artifactId>milena-app-servers</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-kafka-libs</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-core</artifactId><scope>test</scope></dependency>
    <!-- the load and its verification: the same for the broker alone and in the server -->
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-embedded-broker</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-broker-in-memory</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- XaLoad, and its database -->
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-client-broker-tests</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
    <!-- drives XA branches as a transaction manager does -->
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-client</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-protocol</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-connector-api</artifactId><scope>test</scope></dependency>
    <!-- starts PostgreSQL -->
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-persistence</artifactId><type>test-jar</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId></dependency>
    <!-- to compile the Streams application; it runs in a JVM of its own -->
    <dependency>
      <groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>${version.kafka}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>2.21.2</version><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <milena.clients.required>${milena.clients.required}</milena.clients.required>
            <milena.test.target>${project.build.directory}</milena.test.target>
            <milena.test.kafka.libs>${kafka.libs}</milena.test.kafka.libs>
            <milena.test.wildfly>${milena.test.wildfly}</milena.test.wildfly>
            <milena.test.payara>${milena.test.payara}</milena.test.payara>
            <milena.test.ear>${milena.test.ear}</milena.test.ear>
            <milena.test.connect>${project.basedir}/../../ecosystem/connect/target/milena-connect.war</milena.test.connect>
            <milena.test.sql>${project.basedir}/../../ecosystem/sql/target/milena-sql.war</milena.test.sql>
            <java.util.logging.config.file>${project.build.testOutputDirectory}/logging.properties</java.util.logging.config.file>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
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
          <groupId>org.milena</groupId><artifactId>milena-connect</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.milena</groupId><artifactId>milena-sql</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- no address given: a stock WildFly with the EAR of this build -->
      <id>wildfly</id>
      <activation><property><name>!milena.bootstrap</name></property></activation>
      <properties>
        <milena.test.wildfly>${milena.servers}/wildfly-${version.wildfly}</milena.test.wildfly>
        <milena.test.ear>${project.basedir}/../../ear/target/milena.ear</milena.test.ear>
      </properties>
    </profile>
    <profile>
      <!-- every advertised API in every version, compared with Apache Kafka's answers: minutes, not seconds -->
      <id>long</id>
      <properties>
        <milena.test.payara>${milena.servers}/payara6</milena.test.payara>
      </properties>
    </profile>
  </profiles>
</project>
