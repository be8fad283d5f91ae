<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.acme</groupId>
  <artifactId>direct</artifactId>
  <version>1</version>
  <description>Names each artifact with its version, without the BOM.</description>
  <properties>
    <maven.compiler.source>17</maven.compiler.source>
    <maven.compiler.target>17</maven.compiler.target>
  </properties>
  <dependencies>
    <dependency><groupId>org.milena</groupId><artifactId>milena-connector-api</artifactId><version>0.1.0-SNAPSHOT</version><scope>provided</scope></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-connector</artifactId><version>0.1.0-SNAPSHOT</version><type>rar</type></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-ear</artifactId><version>0.1.0-SNAPSHOT</version><type>ear</type></dependency>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId><version>10.0.0</version><scope>provided</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId><version>3.9.0</version>
        <configuration><includeGroupIds>org.milena</includeGroupIds><stripVersion>true</stripVersion></configuration>
        <executions><execution><phase>package</phase><goals><goal>copy-dependencies</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
