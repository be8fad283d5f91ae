<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-arquillian-tests</artifactId><version>0.4.0</version></parent>
  <artifactId>milena-connector-tests</artifactId>
  <name>Milena :: tests :: the connector in an application of its own, on WildFly and Payara</name>

  <properties>
    <!-- Payara is in the second tier. -->
    <payara.skip>true</payara.skip>
    <payara.micro.skip>true</payara.micro.skip>
    <skipITs>${skipTests}</skipITs>
    <skipTests>false</skipTests>
  </properties>

  <dependencies>
    <!-- the EAR under test, built before -->
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-ear</artifactId><type>ear</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-connector</artifactId><type>rar</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- the sample -->
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-order-service-ear</artifactId><version>${project.version}</version><type>ear</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-connector-api</artifactId><scope>test</scope></dependency>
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
            <id>wildfly</id>
            <phase>pre-integration-test</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <skip>${skipITs}</skip>
              <artifactItems>
                <artifactItem><groupId>org.wildfly</groupId><artifactId>wildfly-dist</artifactId><version>${version.wildfly}</version><type>zip</type></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>payara</id>
            <phase>pre-integration-test</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <skip>${payara.skip}</skip>
              <artifactItems>
                <artifactItem><groupId>fish.payara.distributions</groupId><artifactId>payara</artifactId><version>${version.payara}</version><type>zip</type></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <!-- for an application: the first version that loads only trusted classes -->
            <id>avro</id>
            <phase>pre-integration-test</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <skip>${skipITs}</skip>
              <artifactItems>
                <artifactItem><groupId>org.apache.avro</groupId><artifactId>avro</artifactId><version>1.12.2</version></artifactItem>
              </artifactItems>
              <stripVersion>true</stripVersion>
            </configuration>
          </execution>
          <execution>
            <id>payara-micro</id>
            <phase>pre-integration-test</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <skip>${payara.micro.skip}</skip>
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
          <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</argLine>
          <runOrder>alphabetical</runOrder>
          <systemPropertyVariables>
            <milena.test.ear>${project.basedir}/../../ear/target/milena.ear</milena.test.ear>
            <milena.test.rar>${project.basedir}/../../jca-connector/rar/target/milena-connector.rar</milena.test.rar>
            <milena.test.kafka.libs>${project.basedir}/../kafka-libs/target</milena.test.kafka.libs>
            <milena.test.avro>${project.build.directory}/dependency/avro.jar</milena.test.avro>
            <milena.test.payara.micro>${project.build.directory}/dependency/payara-micro.jar</milena.test.payara.micro>
            <milena.test.sample>${project.basedir}/../order-service</milena.test.sample>
            <java.util.logging.config.file>${project.build.testOutputDirectory}/logging.properties</java.util.logging.config.file>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <!-- On WildFly, a test's tag decides its tier. -->
          <execution>
            <id>wildfly</id>
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <reportNameSuffix>WildFly</reportNameSuffix>
              <systemPropertyVariables>
                <milena.test.server>wildfly</milena.test.server>
                <milena.test.server.home>${project.build.directory}/wildfly-${version.wildfly}</milena.test.server.home>
              </systemPropertyVariables>
            </configuration>
          </execution>
          <!-- On Payara, the profile does. -->
          <execution>
            <id>payara</id>
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <groups>any() | none()</groups>
              <excludedGroups>none</excludedGroups>
              <skipITs>${payara.skip}</skipITs>
              <reportNameSuffix>Payara</reportNameSuffix>
              <systemPropertyVariables>
                <milena.test.server>payara</milena.test.server>
                <milena.test.server.home>${project.build.directory}/payara6</milena.test.server.home>
              </systemPropertyVariables>
            </configuration>
          </execution>
          <execution>
            <id>verify</id>
            <goals><goal>verify</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>second-tier</id>
      <properties><payara.skip>${skipITs}</payara.skip></properties>
    </profile>
    <profile>
      <id>long</id>
      <properties><payara.skip>${skipITs}</payara.skip><payara.micro.skip>${skipITs}</payara.micro.skip></properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>ee11</id>
                <phase>pre-integration-test</phase>
                <goals><goal>unpack</goal></goals>
                <configuration>
                  <skip>${skipITs}</skip>
                  <artifactItems>
                    <artifactItem><groupId>org.wildfly</groupId><artifactId>wildfly-preview-dist</artifactId><version>${version.wildfly.preview}</version><type>zip</type></artifactItem>
                  </artifactItems>
                  <!-- This optional module rewrites javax to jakarta in each deployed archive, which takes minutes. -->
                  <excludes>**/org/wildfly/deployment/transformation/**</excludes>
                  <outputDirectory>${project.build.directory}</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>ee11</id>
                <goals><goal>integration-test</goal></goals>
                <configuration>
                  <includes><include>DatabaseOutageIT, ShopIT</include></includes>
                  <reportNameSuffix>EE11</reportNameSuffix>
                  <systemPropertyVariables>
                    <milena.test.server>wildfly</milena.test.server>
                    <milena.test.server.home>${project.build.directory}/wildfly-preview-${version.wildfly.preview}</milena.test.server.home>
                  </systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
