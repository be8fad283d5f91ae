<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-arquillian-tests</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-test-support</artifactId>
  <name>Milena :: tests :: support</name>
  <description>The server launcher, port allocator and wait helper of all tests. It depends on no other module, so every module can use it.</description>
  <properties>
    <milena.first-tier-only>true</milena.first-tier-only>
    <!-- The default is this module. -->
    <milena.test.group>org.junit.jupiter</milena.test.group>
    <milena.test.module>junit-jupiter</milena.test.module>
    <milena.test.version>${version.junit}</milena.test.version>
  </properties>
  <dependencies>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-pkitesting</artifactId></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- S3Server runs it in a JVM of its own, because its libraries conflict with those of the tests. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>copy-s3proxy</id>
            <phase>process-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.gaul</groupId><artifactId>s3proxy</artifactId><version>${version.s3proxy}</version>
                  <classifier>jar-with-dependencies</classifier>
                  <outputDirectory>${project.build.directory}</outputDirectory><destFileName>s3proxy.jar</destFileName>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
