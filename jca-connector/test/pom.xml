<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-jca-connector</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-test</artifactId>
  <name>Milena: a broker for the tests of applications</name>
  <description>A JUnit extension that starts a broker and a schema registry in the test's JVM, a recording sender and a record builder.</description>
  <properties>
    <maven.install.skip>false</maven.install.skip>
  </properties>
  <dependencies>
    <dependency><groupId>org.milena</groupId><artifactId>milena-cdi</artifactId></dependency>
    <dependency><groupId>jakarta.json.bind</groupId><artifactId>jakarta.json.bind-api</artifactId><version>3.0.1</version></dependency>
    <dependency><groupId>org.eclipse</groupId><artifactId>yasson</artifactId><version>3.0.4</version><scope>runtime</scope></dependency>
    <!-- Only applications with message-driven beans have the former, and only JUnit tests the latter. -->
    <dependency><groupId>org.milena</groupId><artifactId>milena-connector-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope></dependency>
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-test-runtime</artifactId><version>${project.version}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
    <!-- Only for the build order. -->
    <dependency><groupId>org.milena</groupId><artifactId>milena-bom</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
  </dependencies>
  <build>
    <finalName>milena-test</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>embed-runtime</id>
            <phase>process-classes</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <skip>${maven.resources.skip}</skip>
              <target>
                <sync todir="${project.build.outputDirectory}/META-INF/milena-test" overwrite="true"><fileset dir="../test-runtime/target/jars"/></sync>
                <copy todir="${project.build.outputDirectory}" overwrite="true">
                  <fileset dir="../test-runtime/target/classes" includes="org/milena/test/bridge/**"/>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Each JVM extracts the nested jars, which a second compression would only slow down. -->
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><archive><compress>false</compress></archive></configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId>
        <configuration><flattenMode>oss</flattenMode></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
        <executions><execution><phase>verify</phase><goals><goal>jar-no-fork</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <!-- Projects outside the checkout, built with this Maven against the packaged jars. -->
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <milena.version>${project.version}</milena.version>
            <milena.test.maven.home>${maven.home}</milena.test.maven.home>
            <milena.test.maven.repository>${settings.localRepository}</milena.test.maven.repository>
            <!-- The prefix turns the boolean into a string. -->
            <milena.test.maven.mode>offline=${settings.offline}</milena.test.maven.mode>
          </systemPropertyVariables>
        </configuration>
        <executions><execution><phase>${milena.it.phase}</phase><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
