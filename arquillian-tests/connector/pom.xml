<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-arquillian-tests</artifactId><version>0.5.0</version></parent>
  <artifactId>milena-connector-tests</artifactId>
  <name>Milena :: tests :: the connector in an application of its own, on WildFly and Payara</name>

  <properties>
    <milena.second-tier-only>true</milena.second-tier-only>
    <milena.second-tier.groups>any() | none()</milena.second-tier.groups>
  </properties>

  <dependencies>
    <dependency><groupId>org.milena</groupId><artifactId>milena-app-servers</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-connector-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-cdi</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.eclipse.microprofile.config</groupId><artifactId>microprofile-config-api</artifactId></dependency>
    <!-- for an application that collects its own spans -->
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-extension-autoconfigure-spi</artifactId><version>${version.opentelemetry}</version><scope>test</scope></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-persistence</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <!-- Milena's broker, and Apache Kafka, in JVMs of their own -->
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-embedded-broker</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-kafka-libs</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>test</scope></dependency>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
    <!-- how a bean names its resource adapter on WildFly -->
    <dependency><groupId>org.jboss.ejb3</groupId><artifactId>jboss-ejb3-ext-api</artifactId><version>2.4.0.Final</version><scope>test</scope></dependency>
    <!-- halts the servers at chosen points -->
    <dependency><groupId>org.jboss.byteman</groupId><artifactId>byteman</artifactId><version>${version.byteman}</version><scope>test</scope></dependency>
    <dependency><groupId>org.jboss.byteman</groupId><artifactId>byteman-submit</artifactId><version>${version.byteman}</version><scope>test</scope></dependency>
    <!-- Avro and the Jackson that it needs, for an application -->
    <dependency><groupId>org.milena</groupId><artifactId>milena-records</artifactId><scope>test</scope></dependency>
    <!-- AvroBeansIT deploys the last Avro that has no list of trusted classes. -->
    <dependency><groupId>org.apache.avro</groupId><artifactId>avro</artifactId><version>1.12.1</version><scope>test</scope></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-test-support</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
    <dependency><groupId>org.jboss.shrinkwrap</groupId><artifactId>shrinkwrap-impl-base</artifactId><version>1.2.6</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- for an application: the first version that loads only trusted classes -->
            <id>avro</id>
            <phase>generate-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <skip>${skipTests}</skip>
              <artifactItems>
                <artifactItem><groupId>org.apache.avro</groupId><artifactId>avro</artifactId><version>1.12.2</version></artifactItem>
              </artifactItems>
              <stripVersion>true</stripVersion>
            </configuration>
          </execution>
          <execution>
            <id>payara-micro</id>
            <phase>generate-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <skip>${ee11.skip}</skip>
              <artifactItems>
                <artifactItem><groupId>fish.payara.extras</groupId><artifactId>payara-micro</artifactId><version>7.2026.11</version></artifactItem>
              </artifactItems>
              <stripVersion>true</stripVersion>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <milena.test.ear>${project.basedir}/../../ear/target/milena.ear</milena.test.ear>
            <milena.test.rar>${project.basedir}/../../jca-connector/rar/target/milena-connector.rar</milena.test.rar>
            <milena.test.jms.rar>${project.basedir}/../../jms/rar/target/milena-jms.rar</milena.test.jms.rar>
            <milena.test.jms.setup>${project.basedir}/../../deploy/jms-setup/target/milena-jms-setup.jar</milena.test.jms.setup>
            <milena.test.cdi>${project.basedir}/../../jca-connector/cdi/target/milena-cdi-${project.version}.jar,
              ${project.basedir}/../../jca-connector/spi/target/milena-connector-spi-${project.version}.jar</milena.test.cdi>
            <milena.test.kafka.libs>${project.basedir}/../kafka-libs/target</milena.test.kafka.libs>
            <milena.test.avro>${project.build.directory}/dependency/avro.jar</milena.test.avro>
            <milena.test.payara.micro>${project.build.directory}/dependency/payara-micro.jar</milena.test.payara.micro>
            <milena.test.sample>${project.basedir}/../order-service</milena.test.sample>
            <java.util.logging.config.file>${project.build.testOutputDirectory}/logging.properties</java.util.logging.config.file>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <id>wildfly</id>
            <phase>${milena.it.phase}</phase>
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <skipITs>${wildfly.skip}</skipITs>
              <reportNameSuffix>WildFly</reportNameSuffix>
              <systemPropertyVariables>
                <milena.test.server>wildfly</milena.test.server>
                <milena.test.server.home>${milena.servers}/wildfly-${version.wildfly}</milena.test.server.home>
              </systemPropertyVariables>
            </configuration>
          </execution>
          <execution>
            <id>payara</id>
            <phase>${milena.it.phase}</phase>
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <groups>${payara.groups}</groups>
              <skipITs>${payara.skip}</skipITs>
              <reportNameSuffix>Payara</reportNameSuffix>
              <systemPropertyVariables>
                <milena.test.server>payara</milena.test.server>
                <milena.test.server.home>${milena.servers}/payara6</milena.test.server.home>
              </systemPropertyVariables>
            </configuration>
          </execution>
          <execution>
            <id>ee11</id>
            <phase>${milena.it.phase}</phase>
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <includes><include>DatabaseOutageIT, ShopIT, Store*IT</include></includes>
              <skipITs>${ee11.skip}</skipITs>
              <reportNameSuffix>EE11</reportNameSuffix>
              <systemPropertyVariables>
                <milena.test.server>wildfly</milena.test.server>
                <milena.test.server.home>${milena.servers}/wildfly-preview-${version.wildfly.preview}</milena.test.server.home>
              </systemPropertyVariables>
            </configuration>
          </execution>
          <execution>
            <id>verify</id>
            <phase>${milena.it.phase}</phase>
            <goals><goal>verify</goal></goals>
          </execution>
        </executions>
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
          <groupId>org.milena</groupId><artifactId>milena-connector</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.milena</groupId><artifactId>milena-jms-connector</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.milena</groupId><artifactId>milena-jms-setup</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.milena</groupId><artifactId>milena-order-service-ear</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
