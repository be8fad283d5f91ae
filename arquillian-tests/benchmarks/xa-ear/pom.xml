<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-benchmarks</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-xa-benchmark-ear</artifactId>
  <packaging>ear</packaging>
  <name>Milena :: benchmarks :: XA and message-driven beans, EAR</name>
  <dependencies>
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-connector</artifactId><type>rar</type>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions><!-- they are inside the archive -->
    </dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-xa-benchmark-web</artifactId><version>${project.version}</version><type>war</type></dependency>
  </dependencies>
  <build>
    <finalName>xa-benchmark</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-ear-plugin</artifactId>
        <configuration>
          <version>10</version>
          <displayName>XA benchmark</displayName>
          <applicationName>xa-benchmark</applicationName>
          <defaultLibBundleDir>lib</defaultLibBundleDir>
          <outputFileNameMapping>@{artifactId}@@{dashClassifier?}@.@{extension}@</outputFileNameMapping>
          <modules>
            <rarModule><groupId>org.milena</groupId><artifactId>milena-connector</artifactId></rarModule>
            <webModule><groupId>org.milena</groupId><artifactId>milena-xa-benchmark-web</artifactId><contextRoot>/benchmark</contextRoot></webModule>
          </modules>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
