<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-deploy</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-services</artifactId>
  <packaging>pom</packaging>
  <name>Milena: distribution, Connect and SQL</name>
  <description>milena-services-VERSION.tar.gz: the add-on that is unpacked over the distribution.</description>
  <profiles>
    <profile>
      <!-- These dependencies only order the build. With -Dbuilt the archives exist, and this module can be built alone. -->
      <id>archives-first</id>
      <activation><property><name>!built</name></property></activation>
      <dependencies>
        <dependency>
          <groupId>org.milena</groupId><artifactId>milena-connect</artifactId><version>${project.version}</version><type>pom</type>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.milena</groupId><artifactId>milena-sql</artifactId><version>${project.version}</version><type>pom</type>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>dist</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>pack</id>
                <phase>${milena.dist.phase}</phase>
                <goals><goal>run</goal></goals>
                <configuration><target><ant antfile="${project.basedir}/../pack.xml" target="services"/></target></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
