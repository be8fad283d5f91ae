<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-deploy</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-distribution</artifactId>
  <packaging>pom</packaging>
  <name>Milena: distribution</name>
  <description>milena-VERSION.tar.gz: WildFly, the EAR, the connector, the JMS provider, the launcher and the tools.</description>
  <properties>
    <overridden.jstl>org.glassfish.web:jakarta.servlet.jsp.jstl:3.0.1::jar</overridden.jstl>
    <overridden.artemis-integration>org.jboss.activemq.artemis.integration:artemis-wildfly-integration:2.0.7.Final::jar</overridden.artemis-integration>
  </properties>
  <profiles>
    <profile>
      <!-- These dependencies only order the build. With -Dbuilt the archives exist, and this module can be built alone. -->
      <id>archives-first</id>
      <activation><property><name>!built</name></property></activation>
      <dependencies>
        <dependency>
          <groupId>org.milena</groupId><artifactId>milena-ear</artifactId><version>${project.version}</version><type>pom</type>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.milena</groupId><artifactId>milena-connector</artifactId><version>${project.version}</version><type>pom</type>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.milena</groupId><artifactId>milena-tools</artifactId><version>${project.version}</version><type>pom</type>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.milena</groupId><artifactId>milena-setup</artifactId><version>${project.version}</version><type>pom</type>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.milena</groupId><artifactId>milena-cdi</artifactId><version>${project.version}</version><type>pom</type>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.milena</groupId><artifactId>milena-jdbc</artifactId><version>${project.version}</version><type>pom</type>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.milena</groupId><artifactId>milena-jms-connector</artifactId><version>${project.version}</version><type>pom</type>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.milena</groupId><artifactId>milena-jms</artifactId><version>${project.version}</version><type>pom</type>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.milena</groupId><artifactId>milena-jms-setup</artifactId><version>${project.version}</version><type>pom</type>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>dist</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.wildfly.plugins</groupId><artifactId>wildfly-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>provision</id>
                <!-- Before either value of milena.dist.phase: within one phase, inherited plugins would run first. -->
                <phase>process-classes</phase>
                <goals><goal>provision</goal></goals>
                <configuration>
                  <skip>false</skip>
                  <provisioning-dir>${project.build.directory}/wildfly</provisioning-dir>
                  <overwrite-provisioned-server>true</overwrite-provisioned-server>
                  <!-- Keeps the layer messaging-activemq, an empty subsystem that gives applications jakarta.jms and JMSContext. -->
                  <excluded-layers combine.self="override"/>
                  <galleon-options>
                    <!-- Maven Central lacks the versions that WildFly names. This list replaces the parent's. -->
                    <jboss-overridden-artifacts>${overridden.jstl}|${overridden.artemis-integration}</jboss-overridden-artifacts>
                  </galleon-options>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>pack</id>
                <phase>${milena.dist.phase}</phase>
                <goals><goal>run</goal></goals>
                <configuration><target><ant antfile="${project.basedir}/../pack.xml" target="distribution"/></target></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
