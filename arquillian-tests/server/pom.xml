<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-arquillian-tests</artifactId><version>0.1.0-SNAPSHOT</version></parent>
  <artifactId>milena-server-tests</artifactId>
  <name>Milena :: tests :: the EAR on WildFly and Payara</name>

  <properties>
    <!-- The first tier proves that the EAR boots and serves on Payara. The second runs the other tests there. -->
    <payara.includes>BootIT</payara.includes>
    <payara.excludes>none</payara.excludes>
    <milena.clients.required>${env.CI}</milena.clients.required>
    <skipITs>${skipTests}</skipITs>
    <skipTests>false</skipTests>
  </properties>

  <dependencies>
    <!-- the EAR under test, built before -->
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-ear</artifactId><type>ear</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- the optional deployments, built before -->
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-connect</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-sql</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-client</artifactId><scope>test</scope></dependency>
    <!-- the source cluster of a migration -->
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <!-- its jar becomes a plugin of Connect -->
    <dependency>
      <groupId>org.apache.kafka</groupId><artifactId>connect-file</artifactId><version>4.3.1</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-persistence</artifactId><type>test-jar</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- its jar becomes a driver of the server -->
    <dependency>
      <groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-test-support</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
    <dependency><groupId>com.microsoft.playwright</groupId><artifactId>playwright</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.deque.html.axe-core</groupId><artifactId>playwright</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jboss.arquillian.junit5</groupId><artifactId>arquillian-junit5-container</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.wildfly.arquillian</groupId><artifactId>wildfly-arquillian-container-managed</artifactId><version>5.1.0.Final</version><scope>test</scope></dependency>
    <dependency><groupId>fish.payara.arquillian</groupId><artifactId>arquillian-payara-server-remote</artifactId><version>3.1</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>servers</id>
            <phase>pre-integration-test</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <skip>${skipITs}</skip>
              <artifactItems>
                <artifactItem><groupId>org.wildfly</groupId><artifactId>wildfly-dist</artifactId><version>${version.wildfly}</version><type>zip</type></artifactItem>
                <artifactItem><groupId>fish.payara.distributions</groupId><artifactId>payara</artifactId><version>${version.payara}</version><type>zip</type></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}</outputDirectory>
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
            <milena.test.connect>${project.basedir}/../../ecosystem/connect/target/milena-connect.war</milena.test.connect>
            <milena.test.sql>${project.basedir}/../../ecosystem/sql/target/milena-sql.war</milena.test.sql>
            <milena.clients.required>${milena.clients.required}</milena.clients.required>
            <java.util.logging.config.file>${project.build.testOutputDirectory}/logging.properties</java.util.logging.config.file>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <!-- On WildFly, a test's tag decides its tier. -->
          <execution>
            <id>wildfly</id>
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <classpathDependencyExcludes><classpathDependencyExclude>fish.payara.arquillian:*</classpathDependencyExclude></classpathDependencyExcludes>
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
              <includes><include>${payara.includes}</include></includes>
              <excludes><exclude>${payara.excludes}</exclude></excludes>
              <classpathDependencyExcludes><classpathDependencyExclude>org.wildfly.arquillian:*</classpathDependencyExclude></classpathDependencyExcludes>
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
      <properties><payara.includes>*IT</payara.includes><payara.excludes>BootIT</payara.excludes></properties>
    </profile>
    <profile>
      <id>long</id>
      <properties><payara.includes>*IT</payara.includes><version.keycloak>26.7.3</version.keycloak></properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>keycloak</id>
                <phase>pre-integration-test</phase>
                <goals><goal>unpack</goal></goals>
                <configuration>
                  <skip>${skipITs}</skip>
                  <artifactItems>
                    <artifactItem><groupId>org.keycloak</groupId><artifactId>keycloak-quarkus-dist</artifactId><version>${version.keycloak}</version><type>zip</type></artifactItem>
                  </artifactItems>
                  <outputDirectory>${project.build.directory}</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <systemPropertyVariables>
                <milena.test.keycloak>${project.build.directory}/keycloak-${version.keycloak}</milena.test.keycloak>
              </systemPropertyVariables>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.5.1</version>
            <executions>
              <execution>
                <id>first-run</id>
                <phase>integration-test</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <skip>${skipITs}</skip>
                  <executable>${project.basedir}/src/test/scripts/first-run</executable>
                  <arguments>
                    <!-- Kafka's port, and the offset that moves WildFly's ports 8080 to 9990 into 28000 to 29999 -->
                    <argument>28092</argument>
                    <argument>20000</argument>
                  </arguments>
                  <environmentVariables><MILENA_TEST_STARTS>${milena.test.starts}</MILENA_TEST_STARTS></environmentVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
