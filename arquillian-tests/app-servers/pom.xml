<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-arquillian-tests</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-app-servers</artifactId>
  <packaging>pom</packaging>
  <name>Milena :: tests :: stock application servers</name>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <configuration><outputDirectory>${project.build.directory}</outputDirectory></configuration>
        <executions>
          <execution>
            <id>wildfly</id>
            <phase>generate-test-resources</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <skip>${skipTests}</skip>
              <artifactItems>
                <artifactItem><groupId>org.wildfly</groupId><artifactId>wildfly-dist</artifactId><version>${version.wildfly}</version><type>zip</type></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>payara</id>
            <phase>generate-test-resources</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <skip>${payara.skip}</skip>
              <artifactItems>
                <artifactItem><groupId>fish.payara.distributions</groupId><artifactId>payara</artifactId><version>${version.payara}</version><type>zip</type></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>ee11</id>
            <phase>generate-test-resources</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <skip>${ee11.skip}</skip>
              <artifactItems>
                <artifactItem><groupId>org.wildfly</groupId><artifactId>wildfly-preview-dist</artifactId><version>${version.wildfly.preview}</version><type>zip</type></artifactItem>
              </artifactItems>
              <!-- This optional module rewrites javax to jakarta in each deployed archive, which takes minutes. -->
              <excludes>**/org/wildfly/deployment/transformation/**</excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
