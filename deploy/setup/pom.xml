<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-deploy</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-setup</artifactId>
  <name>Milena: bin/milena secure, cluster and data-source</name>
  <description>The distribution's commands for clusters, TLS, logins, enforced ACLs and guarded data sources.</description>
  <properties><milena.first-tier-only>true</milena.first-tier-only></properties>
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bc-jdk18on-bom</artifactId><version>1.87</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>
  <dependencies>
    <dependency><groupId>org.milena</groupId><artifactId>milena-common</artifactId></dependency>
    <dependency>
      <!-- for the broker's PEM reader, which needs only the JDK -->
      <groupId>org.milena</groupId><artifactId>milena-protocol</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>4.7.7</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId><version>3.6.1</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <outputFile>${project.build.directory}/milena-secure.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>org.milena.setup.SecureCommand</mainClass>
                </transformer>
              </transformers>
              <filters>
                <filter><artifact>org.milena:milena-protocol</artifact><includes><include>**/tls/Pem.class</include>
                  <include>**/tls/Pem$*.class</include><include>**/tls/CertifiedKey.class</include></includes></filter>
                <filter><artifact>org.milena:milena-common</artifact><excludes><exclude>META-INF/**</exclude></excludes></filter>
                <filter><artifact>org.bouncycastle:*</artifact><excludes><exclude>META-INF/**</exclude></excludes></filter>
                <filter><artifact>info.picocli:*</artifact><excludes><exclude>META-INF/**</exclude></excludes></filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
