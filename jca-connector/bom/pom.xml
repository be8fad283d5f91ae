<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-jca-connector</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-bom</artifactId>
  <packaging>pom</packaging>
  <name>Milena: versions for applications</name>
  <description>An application imports it, and names Milena's artifacts without a version.</description>
  <properties>
    <maven.install.skip>false</maven.install.skip>
  </properties>
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.milena</groupId><artifactId>milena-cdi</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-connector-spi</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-test</artifactId><version>${project.version}</version><scope>test</scope></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-jms</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-jdbc</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-broker-api</artifactId><version>${project.version}</version></dependency>
      <!-- provided: milena-connector.rar brings it -->
      <dependency><groupId>org.milena</groupId><artifactId>milena-connector-api</artifactId><version>${project.version}</version><scope>provided</scope></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-connector</artifactId><version>${project.version}</version><type>rar</type></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-jms-connector</artifactId><version>${project.version}</version><type>rar</type></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-ear</artifactId><version>${project.version}</version><type>ear</type></dependency>
    </dependencies>
  </dependencyManagement>
  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId>
        <configuration><flattenMode>bom</flattenMode><pomElements><properties>remove</properties></pomElements></configuration>
      </plugin>
      <plugin>
        <!-- Releases 0.1 to 0.3 were installed as 0.1.0-SNAPSHOT. These POMs redirect those coordinates to the current version. -->
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>write-relocations</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <macrodef name="relocate">
                  <attribute name="artifact"/>
                  <sequential>
                    <copy file="src/build/relocation.xml" tofile="target/@{artifact}.pom" overwrite="true">
                      <filterset><filter token="artifact" value="@{artifact}"/><filter token="version" value="${project.version}"/></filterset>
                    </copy>
                  </sequential>
                </macrodef>
                <relocate artifact="milena-bom"/>
                <relocate artifact="milena-connector-api"/>
                <relocate artifact="milena-connector"/>
                <relocate artifact="milena-ear"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <executions>
          <execution>
            <id>relocate-bom</id><phase>install</phase><goals><goal>install-file</goal></goals>
            <configuration><file>target/milena-bom.pom</file><pomFile>target/milena-bom.pom</pomFile></configuration>
          </execution>
          <execution>
            <id>relocate-connector-api</id><phase>install</phase><goals><goal>install-file</goal></goals>
            <configuration><file>target/milena-connector-api.pom</file><pomFile>target/milena-connector-api.pom</pomFile></configuration>
          </execution>
          <execution>
            <id>relocate-connector</id><phase>install</phase><goals><goal>install-file</goal></goals>
            <configuration><file>target/milena-connector.pom</file><pomFile>target/milena-connector.pom</pomFile></configuration>
          </execution>
          <execution>
            <id>relocate-ear</id><phase>install</phase><goals><goal>install-file</goal></goals>
            <configuration><file>target/milena-ear.pom</file><pomFile>target/milena-ear.pom</pomFile></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
