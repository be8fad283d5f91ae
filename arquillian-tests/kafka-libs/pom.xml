<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.milena</groupId>
    <artifactId>milena-arquillian-tests</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>milena-kafka-libs</artifactId>
  <packaging>pom</packaging>
  <name>Milena :: tests :: jars of other Kafka releases, for JVMs and class loaders of their own</name>
  <description>
    target/tools: Apache Kafka's tools, streams and broker of one release; target/clients-VERSION: an old client;
    target/streams-suite, with -Plong: Kafka's Streams integration tests; target/tiered-storage, with -Plong: its LocalTieredStorage.
    They never share a class path with the tests, whose kafka-clients is the product's.
  </description>

  <properties>
    <!-- the peer of the tests -->
    <version.kafka.tools>4.4.0</version.kafka.tools>
    <!-- the newest release whose Streams integration tests could be downloaded -->
    <version.kafka.suite>4.3.1</version.kafka.suite>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${version.kafka.tools}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>1.7.36</version></dependency>
    </dependencies>
  </dependencyManagement>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-tools</artifactId><version>${version.kafka.tools}</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${version.kafka.tools}</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>${version.kafka.tools}</version></dependency>
    <!-- so that a Kafka that fails can say why -->
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j-impl</artifactId><version>2.25.3</version></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>tools</id>
            <phase>generate-test-resources</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/tools</outputDirectory>
              <includeScope>runtime</includeScope>
            </configuration>
          </execution>
          <execution>
            <id>clients-2.0.1</id>
            <phase>generate-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/clients-2.0.1</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>2.0.1</version></artifactItem>
                <artifactItem><groupId>org.lz4</groupId><artifactId>lz4-java</artifactId><version>1.4.1</version></artifactItem>
                <artifactItem><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>1.1.7.1</version></artifactItem>
                <artifactItem><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>1.7.36</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>clients-2.8.2</id>
            <phase>generate-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/clients-2.8.2</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>2.8.2</version></artifactItem>
                <artifactItem><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>1.4.9-1</version></artifactItem>
                <artifactItem><groupId>org.lz4</groupId><artifactId>lz4-java</artifactId><version>1.7.1</version></artifactItem>
                <artifactItem><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>1.1.8.1</version></artifactItem>
                <artifactItem><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>1.7.36</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>long</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>tiered-storage</id>
                <phase>generate-test-resources</phase>
                <goals><goal>copy</goal></goals>
                <configuration>
                  <outputDirectory>${project.build.directory}/tiered-storage</outputDirectory>
                  <artifactItems>
                    <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-storage</artifactId><version>${version.kafka.tools}</version><classifier>test-fixtures</classifier></artifactItem>
                  </artifactItems>
                </configuration>
              </execution>
              <execution>
                <id>streams-suite</id>
                <phase>generate-test-resources</phase>
                <goals><goal>copy</goal></goals>
                <configuration>
                  <outputDirectory>${project.build.directory}/streams-suite</outputDirectory>
                  <artifactItems>
                    <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-streams-integration-tests</artifactId><version>${version.kafka.suite}</version><classifier>test</classifier></artifactItem>
                    <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>${version.kafka.suite}</version></artifactItem>
                    <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>${version.kafka.suite}</version><classifier>test</classifier></artifactItem>
                    <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${version.kafka.suite}</version></artifactItem>
                    <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${version.kafka.suite}</version><classifier>test</classifier></artifactItem>
                    <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-server-common</artifactId><version>${version.kafka.suite}</version></artifactItem>
                    <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-server-common</artifactId><version>${version.kafka.suite}</version><classifier>test</classifier></artifactItem>
                    <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-streams-test-utils</artifactId><version>${version.kafka.suite}</version></artifactItem>
                    <artifactItem><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><version>${version.junit}</version></artifactItem>
                    <artifactItem><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-params</artifactId><version>${version.junit}</version></artifactItem>
                    <artifactItem><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-engine</artifactId><version>${version.junit}</version></artifactItem>
                    <artifactItem><groupId>org.junit.platform</groupId><artifactId>junit-platform-commons</artifactId><version>1.13.4</version></artifactItem>
                    <artifactItem><groupId>org.junit.platform</groupId><artifactId>junit-platform-engine</artifactId><version>1.13.4</version></artifactItem>
                    <artifactItem><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><version>1.13.4</version></artifactItem>
                    <artifactItem><groupId>org.opentest4j</groupId><artifactId>opentest4j</artifactId><version>1.3.0</version></artifactItem>
                    <artifactItem><groupId>org.apiguardian</groupId><artifactId>apiguardian-api</artifactId><version>1.1.2</version></artifactItem>
                    <artifactItem><groupId>org.hamcrest</groupId><artifactId>hamcrest</artifactId><version>3.0</version></artifactItem>
                  </artifactItems>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
