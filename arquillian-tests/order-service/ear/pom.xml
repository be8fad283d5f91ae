<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-order-service</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-order-service-ear</artifactId>
  <packaging>ear</packaging>
  <name>Milena :: sample :: order service, EAR</name>
  <dependencies>
    <dependency>
      <groupId>org.milena</groupId><artifactId>milena-connector</artifactId><type>rar</type>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions><!-- they are inside the archive -->
    </dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-order-service-ejb</artifactId><version>${project.version}</version><type>ejb</type></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-order-service-web</artifactId><version>${project.version}</version><type>war</type></dependency>
  </dependencies>
  <build>
    <finalName>order-service</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-ear-plugin</artifactId>
        <configuration>
          <version>10</version>
          <displayName>Order service</displayName>
          <applicationName>order-service</applicationName>
          <defaultLibBundleDir>lib</defaultLibBundleDir>
          <outputFileNameMapping>@{artifactId}@@{dashClassifier?}@.@{extension}@</outputFileNameMapping>
          <modules>
            <rarModule><groupId>org.milena</groupId><artifactId>milena-connector</artifactId></rarModule>
            <ejbModule><groupId>org.milena</groupId><artifactId>milena-order-service-ejb</artifactId></ejbModule>
            <webModule><groupId>org.milena</groupId><artifactId>milena-order-service-web</artifactId><contextRoot>/order-service</contextRoot></webModule>
          </modules>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
