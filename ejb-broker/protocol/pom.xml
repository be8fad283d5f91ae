<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-ejb-broker-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-protocol</artifactId>
  <name>Milena: protocol</name>
  <description>The keys and messages of Milena's private APIs, and message selectors, shared by the broker, the client and the tools.</description>
  <properties>
    <milena.first-tier-only>true</milena.first-tier-only>
    <!-- The newest that is published. -->
    <version.kafka.generator>4.3.1</version.kafka.generator>
    <milena.messages>${project.build.directory}/generated-sources/messages</milena.messages>
    <version.artemis>2.43.0</version.artemis>
  </properties>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
    <!-- ArtemisSelectorTest compares selectors with these two, which need none of their libraries for that. -->
    <dependency>
      <groupId>org.apache.activemq</groupId><artifactId>artemis-selector</artifactId><version>${version.artemis}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.activemq</groupId><artifactId>artemis-commons</artifactId><version>${version.artemis}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <dependencies>
          <dependency>
            <groupId>org.apache.kafka</groupId><artifactId>generator</artifactId><version>${version.kafka.generator}</version>
            <exclusions><exclusion><groupId>org.eclipse.jgit</groupId><artifactId>*</artifactId></exclusion></exclusions>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <id>generate-messages</id>
            <phase>generate-sources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target xmlns:unless="ant:unless">
                <!-- Each run rewrites all classes, after which every module would be compiled again. -->
                <uptodate property="current" targetfile="target/messages.stamp">
                  <srcfiles dir="." includes="pom.xml src/main/messages/*"/>
                </uptodate>
                <sequential unless:set="current">
                  <java classname="org.apache.kafka.message.MessageGenerator" classpathref="maven.plugin.classpath" fork="true" failonerror="true">
                    <arg line="-p org.milena.protocol.message -m MessageDataGenerator"/>
                    <arg value="-i"/><arg file="src/main/messages"/>
                    <arg value="-o"/><arg file="${milena.messages}/org/milena/protocol/message"/>
                  </java>
                  <!-- Kafka 4.4 has moved this class. -->
                  <replace dir="${milena.messages}" encoding="UTF-8" token="common.utils.ByteUtils;" value="common.utils.internals.ByteUtils;"/>
                  <touch file="target/messages.stamp"/>
                </sequential>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId><version>3.6.1</version>
        <executions>
          <execution>
            <goals><goal>add-source</goal></goals>
            <configuration><sources><source>${milena.messages}</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
