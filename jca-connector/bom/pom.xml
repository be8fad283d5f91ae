<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-jca-connector</artifactId><version>0.4.0</version></parent>
  <artifactId>milena-bom</artifactId>
  <packaging>pom</packaging>
  <name>Milena: versions for applications</name>
  <description>An application imports it, and names Milena's artifacts without a version.</description>
  <properties>
    <maven.install.skip>false</maven.install.skip>
  </properties>
  <dependencyManagement>
    <dependencies>
      <!-- provided: milena-connector.rar brings it -->
      <dependency><groupId>org.milena</groupId><artifactId>milena-connector-api</artifactId><version>${project.version}</version><scope>provided</scope></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-connector</artifactId><version>${project.version}</version><type>rar</type></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-ear</artifactId><version>${project.version}</version><type>ear</type></dependency>
    </dependencies>
  </dependencyManagement>
  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId>
        <configuration><flattenMode>bom</flattenMode><pomElements><properties>remove</properties></pomElements></configuration>
      </plugin>
    </plugins>
  </build>
</project>
