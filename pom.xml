<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.milena</groupId>
  <artifactId>milena</artifactId>
  <version>0.6.0</version>
  <packaging>pom</packaging>
  <name>Milena</name>
  <description>A Kafka-compatible event log that lives inside a Jakarta EE server.</description>
  <licenses>
    <license><name>Apache-2.0</name><url>https://www.apache.org/licenses/LICENSE-2.0.txt</url></license>
  </licenses>

  <modules>
    <module>persistence</module>
    <module>ejb-broker</module>
    <module>jca-connector</module>
    <module>ecosystem</module>
    <module>web-admin</module>
    <module>ear</module>
    <module>deploy</module>
    <module>arquillian-tests</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-01T00:00:00Z</project.build.outputTimestamp>

    <!-- Only what applications and servers need is installed: such a module says false, and has its POM flattened. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>${maven.install.skip}</maven.deploy.skip>

    <!-- What a module's tests build on. A module whose tests need a broker says milena-embedded-broker, which includes the default. -->
    <milena.test.module>milena-test-support</milena.test.module>
    <milena.test.group>org.milena</milena.test.group>
    <milena.test.version>${project.version}</milena.test.version>
    <!-- true: random tests and faults in full counts -->
    <milena.long>false</milena.long>
    <!-- JUnit tags, read by Surefire and Failsafe. By default the first tier runs: see docs/internals/testing.md. -->
    <excludedGroups>second-tier,long</excludedGroups>
    <!-- true in a module without second-tier tests, which then starts no JVM in that tier -->
    <milena.first-tier-only>false</milena.first-tier-only>
    <!-- true in a module without first-tier tests. It also sets the groups to "any() | none()", so that its tests need no tag. -->
    <milena.second-tier-only>false</milena.second-tier-only>
    <milena.second-tier.groups>second-tier</milena.second-tier.groups>
    <skipTests>${milena.second-tier-only}</skipTests>
    <!-- A subdirectory of surefire-reports and failsafe-reports, so that one tier does not overwrite another's reports. -->
    <milena.reports>.</milena.reports>
    <!-- The profile second-tier changes it, to check the libraries of the shipped archives. -->
    <milena.enforcer.phase>none</milena.enforcer.phase>
    <!-- The profile built changes these three. -->
    <milena.test.compile.skip>false</milena.test.compile.skip>
    <milena.it.phase>integration-test</milena.it.phase>
    <milena.dist.phase>package</milena.dist.phase>
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <surefire.printSummary>false</surefire.printSummary>
    <!-- Test JVMs end before the optimizing compiler (level 4) pays off: without it they need 35 to 50 percent less CPU time. -->
    <milena.test.jit.level>1</milena.test.jit.level>
    <!-- The profile coverage changes it. -->
    <milena.test.agent/>
    <!-- At level 1, the JVM shrinks its code cache to 48 MiB, and then keeps discarding and recompiling the code of a large module's tests. -->
    <milena.test.memory>-XX:+UseSerialGC -XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=240m</milena.test.memory>
    <milena.test.jvm.options>${milena.test.agent} -XX:TieredStopAtLevel=${milena.test.jit.level} ${milena.test.memory}</milena.test.jvm.options>
    <!-- Tests append a line for each server start and EAR deployment; .ci/run counts them. -->
    <milena.test.starts>${maven.multiModuleProjectDirectory}/target/server-starts.log</milena.test.starts>
    <!-- Tests append their outcomes, which the last module prints. -->
    <maven.build.timestamp.format>yyyyMMdd-HHmmss</maven.build.timestamp.format>
    <milena.test.journal>${maven.multiModuleProjectDirectory}/target/tests-${maven.build.timestamp}.log</milena.test.journal>

    <version.jakartaee>10.0.0</version.jakartaee>
    <version.jms>3.1.0</version.jms>
    <version.microprofile.config>3.1</version.microprofile.config>
    <version.microprofile.health>4.0.1</version.microprofile.health>
    <version.opentelemetry>1.62.0</version.opentelemetry>
    <version.aircompressor>2.0.3</version.aircompressor>
    <version.kafka>4.4.0</version.kafka>
    <version.netty>4.2.21.Final</version.netty>
    <version.infinispan>16.0.15</version.infinispan>
    <version.jandex>3.2.0</version.jandex>
    <version.prometheus>1.10.0</version.prometheus>
    <version.hibernate>6.6.56.Final</version.hibernate>
    <version.h2>2.4.240</version.h2>
    <version.flyway>11.14.1</version.flyway>
    <version.postgresql>42.7.15</version.postgresql>
    <version.mariadb>3.5.11</version.mariadb>
    <version.omnifaces>4.7.1</version.omnifaces>
    <version.nimbus.oidc>11.39</version.nimbus.oidc>
    <version.cel>0.15.0</version.cel>
    <version.avro>1.12.2</version.avro>
    <!-- The minor version that Kafka Connect is built with. -->
    <version.jackson>2.21.9</version.jackson>
    <version.awssdk>2.59.7</version.awssdk>
    <version.s3proxy>4.1.0</version.s3proxy>
    <version.jose4j>0.9.7</version.jose4j>
    <version.parsson>1.1.9</version.parsson>
    <version.snappy>1.1.10.13</version.snappy>
    <version.slf4j>2.0.17</version.slf4j>
    <version.junit>5.13.4</version.junit>
    <version.assertj>3.27.6</version.assertj>
    <version.archunit>1.4.1</version.archunit>
    <version.checkstyle>12.3.0</version.checkstyle>
    <version.cyclonedx>12.2.0</version.cyclonedx>
    <version.spotbugs>4.10.5</version.spotbugs>
    <version.sqllogictest>0.3</version.sqllogictest>
    <version.lincheck>3.7</version.lincheck>
    <version.pitest>1.30.2</version.pitest>
    <version.pitest.junit5>1.2.3</version.pitest.junit5>
    <version.jacoco>0.8.16</version.jacoco>
    <version.jmh>1.37</version.jmh>
    <version.playwright>1.64.0</version.playwright>
    <version.axe>4.11.3</version.axe>
    <version.arquillian>1.10.2.Final</version.arquillian>
    <version.byteman>4.0.26</version.byteman>
    <version.wildfly>39.0.1.Final</version.wildfly>
    <!-- The newest full Jakarta EE 11 server that resolves. -->
    <version.wildfly.preview>38.0.1.Final</version.wildfly.preview>
    <version.payara>6.2025.9</version.payara>

    <!-- Modules that replace WildFly's in the README's server and the distribution: see docs/internals/dependencies.md. -->
    <version.server.netty>4.1.142.Final</version.server.netty>
    <version.server.resteasy>6.2.20.Final</version.server.resteasy>
    <version.server.undertow>2.3.27.Final</version.server.undertow>
    <version.server.vertx>4.5.38</version.server.vertx>
    <!-- Maven Central lacks the versions of these two that WildFly names. -->
    <version.server.artemis-integration>2.0.7.Final</version.server.artemis-integration>
    <version.server.jstl>3.0.1</version.server.jstl>
    <milena.server.overrides>
      io.netty:netty-buffer:${version.server.netty}::jar|
      io.netty:netty-codec-dns:${version.server.netty}::jar|
      io.netty:netty-codec-http2:${version.server.netty}::jar|
      io.netty:netty-codec-http:${version.server.netty}::jar|
      io.netty:netty-codec-socks:${version.server.netty}::jar|
      io.netty:netty-codec:${version.server.netty}::jar|
      io.netty:netty-common:${version.server.netty}::jar|
      io.netty:netty-handler-proxy:${version.server.netty}::jar|
      io.netty:netty-handler:${version.server.netty}::jar|
      io.netty:netty-resolver-dns:${version.server.netty}::jar|
      io.netty:netty-resolver:${version.server.netty}::jar|
      io.netty:netty-transport-classes-epoll:${version.server.netty}::jar|
      io.netty:netty-transport-classes-kqueue:${version.server.netty}::jar|
      io.netty:netty-transport-native-epoll:${version.server.netty}:linux-aarch_64:jar|
      io.netty:netty-transport-native-epoll:${version.server.netty}:linux-x86_64:jar|
      io.netty:netty-transport-native-kqueue:${version.server.netty}:osx-aarch_64:jar|
      io.netty:netty-transport-native-kqueue:${version.server.netty}:osx-x86_64:jar|
      io.netty:netty-transport-native-unix-common:${version.server.netty}:linux-aarch_64:jar|
      io.netty:netty-transport-native-unix-common:${version.server.netty}:linux-x86_64:jar|
      io.netty:netty-transport-native-unix-common:${version.server.netty}:osx-aarch_64:jar|
      io.netty:netty-transport-native-unix-common:${version.server.netty}:osx-x86_64:jar|
      io.netty:netty-transport:${version.server.netty}::jar|
      io.undertow:undertow-core:${version.server.undertow}::jar|
      io.undertow:undertow-servlet:${version.server.undertow}::jar|
      io.vertx:vertx-core:${version.server.vertx}::jar|
      io.vertx:vertx-grpc-client:${version.server.vertx}::jar|
      io.vertx:vertx-grpc-common:${version.server.vertx}::jar|
      org.eclipse.parsson:parsson:${version.parsson}::jar|
      org.glassfish.web:jakarta.servlet.jsp.jstl:${version.server.jstl}::jar|
      org.jboss.activemq.artemis.integration:artemis-wildfly-integration:${version.server.artemis-integration}::jar|
      org.jboss.resteasy:resteasy-client-api:${version.server.resteasy}::jar|
      org.jboss.resteasy:resteasy-client:${version.server.resteasy}::jar|
      org.jboss.resteasy:resteasy-core-spi:${version.server.resteasy}::jar|
      org.jboss.resteasy:resteasy-core:${version.server.resteasy}::jar|
      org.jboss.resteasy:resteasy-jackson2-provider:${version.server.resteasy}::jar|
      org.jboss.resteasy:resteasy-jaxb-provider:${version.server.resteasy}::jar|
      org.jboss.resteasy:resteasy-jsapi:${version.server.resteasy}::jar|
      org.jboss.resteasy:resteasy-multipart-provider:${version.server.resteasy}::jar
    </milena.server.overrides>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${version.junit}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.jboss.arquillian</groupId><artifactId>arquillian-bom</artifactId><version>${version.arquillian}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${version.netty}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${version.jackson}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-bom</artifactId><version>${version.slf4j}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-bom</artifactId><version>${version.prometheus}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId><version>${version.jakartaee}</version><scope>provided</scope></dependency>
      <dependency><groupId>jakarta.jms</groupId><artifactId>jakarta.jms-api</artifactId><version>${version.jms}</version></dependency>
      <dependency><groupId>org.eclipse.microprofile.config</groupId><artifactId>microprofile-config-api</artifactId><version>${version.microprofile.config}</version><scope>provided</scope></dependency>
      <dependency><groupId>org.eclipse.microprofile.health</groupId><artifactId>microprofile-health-api</artifactId><version>${version.microprofile.health}</version><scope>provided</scope></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${version.kafka}</version></dependency>
      <!-- kafka-clients names an earlier version, which has CVE-2026-90559. -->
      <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>${version.snappy}</version></dependency>
      <dependency><groupId>io.airlift</groupId><artifactId>aircompressor</artifactId><version>${version.aircompressor}</version></dependency>
      <dependency><groupId>org.bitbucket.b_c</groupId><artifactId>jose4j</artifactId><version>${version.jose4j}</version></dependency>
      <dependency><groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId><version>${version.hibernate}</version></dependency>
      <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><version>${version.h2}</version></dependency>
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${version.postgresql}</version></dependency>
      <dependency>
        <groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId><version>${version.mariadb}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId><version>${version.flyway}</version></dependency>
      <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-database-postgresql</artifactId><version>${version.flyway}</version></dependency>
      <dependency><groupId>org.omnifaces</groupId><artifactId>omnifaces</artifactId><version>${version.omnifaces}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId><version>${version.nimbus.oidc}</version></dependency>
      <!-- Of its libraries the broker brings re2j and ANTLR, and the rest is for compilers, YAML and time zones of other languages. -->
      <dependency>
        <groupId>dev.cel</groupId><artifactId>compiler</artifactId><version>${version.cel}</version>
        <exclusions>
          <exclusion><groupId>com.google.auto.value</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>com.google.errorprone</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>com.google.j2objc</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>com.google.re2j</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>com.google.guava</groupId><artifactId>listenablefuture</artifactId></exclusion>
          <exclusion><groupId>org.antlr</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>org.jspecify</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>dev.cel</groupId><artifactId>runtime</artifactId><version>${version.cel}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <!-- Schemas and their binary form; the libraries are for its files and its RPC, but for Jackson, which the broker brings. -->
      <dependency>
        <groupId>org.apache.avro</groupId><artifactId>avro</artifactId><version>${version.avro}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${version.assertj}</version><scope>test</scope></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>${version.archunit}</version><scope>test</scope></dependency>
      <dependency><groupId>com.puppycrawl.tools</groupId><artifactId>checkstyle</artifactId><version>${version.checkstyle}</version><scope>test</scope></dependency>
      <dependency><groupId>com.microsoft.playwright</groupId><artifactId>playwright</artifactId><version>${version.playwright}</version></dependency>
      <dependency><groupId>com.deque.html.axe-core</groupId><artifactId>playwright</artifactId><version>${version.axe}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${version.jmh}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${version.jmh}</version></dependency>

      <dependency><groupId>org.milena</groupId><artifactId>milena-test-support</artifactId><version>${project.version}</version><scope>test</scope></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-persistence</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-persistence</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-broker-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-broker-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-broker-s3</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-broker-in-memory</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-embedded-broker</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-ejb-broker</artifactId><version>${project.version}</version><type>ejb</type></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-protocol</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-common</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-connector-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-connector-spi</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-cdi</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-jdbc</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-jms-provider</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-connector-ra</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-connector</artifactId><version>${project.version}</version><type>rar</type></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-jms-ra</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-jms-connector</artifactId><version>${project.version}</version><type>rar</type></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-records</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-schema-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-schema-formats</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-schema-registry</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-service-support</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-sql-messages</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-web-admin</artifactId><version>${project.version}</version><type>war</type></dependency>
      <dependency><groupId>org.milena</groupId><artifactId>milena-ear</artifactId><version>${project.version}</version><type>ear</type></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId><version>3.14.1</version>
          <configuration><compilerArgs><arg>-Xlint:all,-processing,-serial,-try,-options</arg></compilerArgs><showWarnings>true</showWarnings></configuration>
          <executions><execution><id>default-testCompile</id><configuration><skip>${milena.test.compile.skip}</skip></configuration></execution></executions>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId><version>3.5.4</version>
          <configuration>
            <argLine>${milena.test.jvm.options}</argLine>
            <runOrder>alphabetical</runOrder>
            <trimStackTrace>false</trimStackTrace>
            <reportsDirectory>${project.build.directory}/surefire-reports/${milena.reports}</reportsDirectory>
            <systemPropertyVariables>
              <milena.long>${milena.long}</milena.long>
              <milena.test.starts>${milena.test.starts}</milena.test.starts>
              <milena.test.journal>${milena.test.journal}</milena.test.journal>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId><version>3.5.4</version>
          <configuration>
            <argLine>-XX:TieredStopAtLevel=1 ${milena.test.memory}</argLine>
            <runOrder>alphabetical</runOrder>
            <reportsDirectory>${project.build.directory}/failsafe-reports/${milena.reports}</reportsDirectory>
            <systemPropertyVariables>
              <milena.long>${milena.long}</milena.long>
              <milena.test.starts>${milena.test.starts}</milena.test.starts>
              <milena.test.journal>${milena.test.journal}</milena.test.journal>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.4.2</version><configuration><skipIfEmpty>true</skipIfEmpty></configuration></plugin>
        <plugin><artifactId>maven-war-plugin</artifactId><version>3.4.0</version></plugin>
        <plugin><artifactId>maven-ejb-plugin</artifactId><version>3.2.1</version><configuration><ejbVersion>3.2</ejbVersion></configuration></plugin>
        <plugin><artifactId>maven-ear-plugin</artifactId><version>3.3.0</version></plugin>
        <plugin><artifactId>maven-antrun-plugin</artifactId><version>3.1.0</version></plugin>
        <plugin><artifactId>maven-enforcer-plugin</artifactId><version>3.6.3</version></plugin>
        <plugin><artifactId>maven-rar-plugin</artifactId><version>3.0.0</version></plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.9.0</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><artifactId>maven-source-plugin</artifactId><version>3.3.1</version></plugin>
        <plugin><artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version></plugin>
        <plugin>
          <!-- The POM that is installed, and is inside the archive, needs no other one of Milena's. -->
          <groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId><version>1.7.3</version>
          <configuration>
            <flattenMode>fatjar</flattenMode>
            <outputDirectory>${project.build.directory}</outputDirectory>
          </configuration>
          <executions><execution><id>flatten</id><phase>prepare-package</phase><goals><goal>flatten</goal></goals></execution></executions>
        </plugin>
        <plugin>
          <!-- The trimmed WildFly of the README's server and the distribution. Goals on the command line run in every module, hence the skip. -->
          <groupId>org.wildfly.plugins</groupId><artifactId>wildfly-maven-plugin</artifactId><version>6.0.1.Final</version>
          <configuration>
            <skip>true</skip>
            <feature-packs>
              <feature-pack><location>org.wildfly:wildfly-galleon-pack:${version.wildfly}</location></feature-pack>
            </feature-packs>
            <layers>
              <layer>ejb</layer>
              <layer>jpa</layer>
              <layer>jsf</layer>
              <layer>jsonp</layer>
              <layer>jsonb</layer>
              <layer>jaxrs</layer>
              <layer>h2-driver</layer>
              <!-- jboss-cli.sh, for data sources and the like -->
              <layer>core-tools</layer>
              <layer>resource-adapters</layer>
              <layer>microprofile-config</layer>
              <layer>microprofile-health</layer>
              <layer>management</layer>
              <layer>undertow</layer>
              <layer>ee-security</layer>
              <layer>ee-concurrency</layer>
              <layer>logging</layer>
              <layer>jmx-remoting</layer>
            </layers>
            <excluded-layers>
              <layer>messaging-activemq</layer>
            </excluded-layers>
            <galleon-options>
              <jboss-fork-embedded>true</jboss-fork-embedded>
              <jboss-overridden-artifacts>${milena.server.overrides}</jboss-overridden-artifacts>
            </galleon-options>
          </configuration>
        </plugin>
        <!-- Later versions need Maven 3.9. -->
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>versions-maven-plugin</artifactId><version>2.23.0</version></plugin>
        <plugin><artifactId>maven-site-plugin</artifactId><version>3.21.0</version></plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <profile>
      <!-- Sets milena.commit, unless the command line does, and writes it and the version into the manifest. -->
      <id>version-and-commit</id>
      <activation><file><exists>${basedir}/src/main</exists></file></activation>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-jar-plugin</artifactId>
              <configuration>
                <!-- The plugin does not notice that only the commit has changed. -->
                <forceCreation>true</forceCreation>
                <archive>
                  <manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest>
                  <manifestEntries><Implementation-Build>${milena.commit}</Implementation-Build></manifestEntries>
                </archive>
              </configuration>
            </plugin>
            <plugin>
              <artifactId>maven-ejb-plugin</artifactId>
              <configuration>
                <archive>
                  <manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest>
                  <manifestEntries><Implementation-Build>${milena.commit}</Implementation-Build></manifestEntries>
                </archive>
              </configuration>
            </plugin>
            <plugin>
              <artifactId>maven-war-plugin</artifactId>
              <configuration>
                <archive>
                  <manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest>
                  <manifestEntries><Implementation-Build>${milena.commit}</Implementation-Build></manifestEntries>
                </archive>
              </configuration>
            </plugin>
            <plugin>
              <artifactId>maven-rar-plugin</artifactId>
              <configuration>
                <archive>
                  <manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest>
                  <manifestEntries><Implementation-Build>${milena.commit}</Implementation-Build></manifestEntries>
                </archive>
              </configuration>
            </plugin>
            <plugin>
              <artifactId>maven-ear-plugin</artifactId>
              <configuration>
                <archive>
                  <manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest>
                  <manifestEntries><Implementation-Build>${milena.commit}</Implementation-Build></manifestEntries>
                </archive>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>find-commit</id>
                <phase>prepare-package</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <exportAntProperties>true</exportAntProperties>
                  <target xmlns:if="ant:if">
                    <available file="${maven.multiModuleProjectDirectory}/.git" property="git.present"/>
                    <!-- With an explicit directory, git does not report the commit of a repository around unpacked sources. -->
                    <exec if:set="git.present" executable="git" dir="${maven.multiModuleProjectDirectory}" failifexecutionfails="false"
                          outputproperty="git.output" errorproperty="git.error" resultproperty="git.status">
                      <arg line="--git-dir=.git describe --always --dirty --abbrev=8 --exclude=*"/>
                    </exec>
                    <condition property="milena.commit" value="${git.output}" else="unknown"><equals arg1="${git.status}" arg2="0"/></condition>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Generates the licence files and the SBOM of a shipped archive, and checks its libraries: see docs/reference/licences.md. -->
      <id>shipped-archive</id>
      <activation><file><exists>${basedir}/src/build/archive.properties</exists></file></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>check-libraries</id>
                <phase>${milena.enforcer.phase}</phase>
                <goals><goal>enforce</goal></goals>
                <configuration>
                  <rules>
                    <bannedDependencies>
                      <message>The libraries of a family have one version, that of its BOM.</message>
                      <excludes>
                        <exclude>com.fasterxml.jackson.*</exclude>
                        <exclude>io.netty</exclude>
                        <exclude>io.prometheus</exclude>
                        <exclude>org.slf4j</exclude>
                      </excludes>
                      <includes>
                        <include>com.fasterxml.jackson.*:*:[${version.jackson}]</include>
                        <include>com.fasterxml.jackson.core:jackson-annotations</include>
                        <include>io.netty:*:[${version.netty}]</include>
                        <include>io.netty:netty-tcnative-*</include>
                        <include>io.prometheus:*:[${version.prometheus}]</include>
                        <include>org.slf4j:*:[${version.slf4j}]</include>
                      </includes>
                    </bannedDependencies>
                    <bannedDependencies>
                      <message>No archive contains Kafka's broker, Confluent's libraries, a second LZ4 or a logging back end.</message>
                      <excludes>
                        <exclude>org.apache.kafka</exclude>
                        <exclude>org.scala-lang</exclude>
                        <exclude>io.confluent</exclude>
                        <exclude>org.lz4</exclude>
                        <exclude>log4j</exclude>
                        <exclude>org.apache.logging.log4j</exclude>
                        <exclude>ch.qos.*</exclude>
                      </excludes>
                      <includes>
                        <include>org.apache.kafka:kafka-clients:[${version.kafka}]</include>
                        <include>org.apache.kafka:connect-*</include>
                        <!-- Flink's planner needs it. Kafka's broker has 2.13. -->
                        <include>org.scala-lang:scala-library:[2.12,2.13)</include>
                        <include>*:*:*:*:test</include>
                      </includes>
                    </bannedDependencies>
                    <dependencyConvergence>
                      <includes>
                        <include>com.fasterxml.jackson.core</include>
                        <include>com.google.protobuf</include>
                        <include>io.netty</include>
                        <include>org.apache.flink</include>
                        <include>org.eclipse.jetty</include>
                        <include>org.infinispan</include>
                      </includes>
                    </dependencyConvergence>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <dependencies>
              <dependency><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-core-java</artifactId><version>${version.cyclonedx}</version></dependency>
            </dependencies>
            <executions>
              <execution>
                <id>describe-archive</id>
                <phase>prepare-package</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target>
                    <property name="checkout" location="${maven.multiModuleProjectDirectory}"/>
                    <property name="repository" location="${settings.localRepository}"/>
                    <property name="exploded" location="${project.build.directory}/${project.build.finalName}"/>
                    <property file="src/build/archive.properties"/>
                    <property name="archive.root" location="${exploded}"/>
                    <!-- The archive would otherwise keep the jars of an earlier build, such as those of the previous release. -->
                    <delete quiet="true" includeemptydirs="true">
                      <fileset dir="${exploded}" includes="**/*.jar"/>
                      <fileset dir="${archive.root}/META-INF/licenses"/>
                      <fileset dir="target" includes="lib/*.jar legal/**"/>
                    </delete>
                    <mkdir dir="target/packaging"/>
                    <javac srcdir="${checkout}/deploy/packaging" destdir="target/packaging" classpathref="maven.plugin.classpath"
                           includeantruntime="false" encoding="UTF-8" release="${maven.compiler.release}">
                      <compilerarg value="-proc:none"/>
                    </javac>
                    <taskdef name="describe-archive" classname="DescribeArchive" classpath="target/packaging"/>
                    <describe-archive/>
                    <copy todir="${archive.root}/META-INF" overwrite="true"><fileset dir="target/legal"/></copy>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The README's start command builds no test modules, because product modules depend on them only through this profile. -->
      <id>test-modules</id>
      <activation>
        <property><name>!maven.test.skip</name></property>
        <file><exists>${basedir}/src/test/java</exists></file>
      </activation>
      <dependencies>
        <dependency>
          <groupId>${milena.test.group}</groupId><artifactId>${milena.test.module}</artifactId><version>${milena.test.version}</version><scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- Without tests, modules still resolve each other's test jars, so empty ones are built. -->
      <id>no-tests</id>
      <activation><property><name>maven.test.skip</name></property></activation>
      <properties><milena.test.compile.skip>true</milena.test.compile.skip></properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin><artifactId>maven-jar-plugin</artifactId><configuration><skip>false</skip><skipIfEmpty>false</skipIfEmpty></configuration></plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <profile>
      <!-- A test that is selected by name runs, whichever of the two tiers it is in. -->
      <id>selected-tests</id>
      <activation><property><name>test</name></property></activation>
      <properties>
        <excludedGroups>long</excludedGroups>
        <skipTests>false</skipTests>
        <it.test>none</it.test>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>
      </properties>
    </profile>
    <profile>
      <id>second-tier</id>
      <properties>
        <groups>${milena.second-tier.groups}</groups>
        <excludedGroups>long</excludedGroups>
        <skipTests>${milena.first-tier-only}</skipTests>
        <milena.reports>second-tier</milena.reports>
        <milena.enforcer.phase>validate</milena.enforcer.phase>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>check-build</id>
                <goals><goal>enforce</goal></goals>
                <configuration>
                  <rules>
                    <requireJavaVersion><version>[${maven.compiler.release},)</version></requireJavaVersion>
                    <requireMavenVersion><version>[3.8.1,)</version></requireMavenVersion>
                    <banDuplicatePomDependencyVersions/>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>long</id>
      <properties>
        <milena.long>true</milena.long>
        <excludedGroups>none</excludedGroups>
        <skipTests>false</skipTests>
        <milena.reports>long</milena.reports>
      </properties>
    </profile>
    <profile>
      <!-- Mutation testing with PIT: see docs/internals/testing.md. -->
      <id>mutation</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId><artifactId>pitest-maven</artifactId><version>${version.pitest}</version>
            <dependencies>
              <dependency><groupId>org.pitest</groupId><artifactId>pitest-junit5-plugin</artifactId><version>${version.pitest.junit5}</version></dependency>
            </dependencies>
            <configuration>
              <!-- The goal also runs in the modules that the selected one needs, which have nothing to mutate. -->
              <failWhenNoMutations>false</failWhenNoMutations>
              <parseSurefireConfig>false</parseSurefireConfig>
              <excludedGroups><group>long</group></excludedGroups>
              <avoidCallsTo><package>java.lang.System$Logger</package><package>java.util.logging</package></avoidCallsTo>
              <!-- PIT counts a timeout as a detected mutant, so a busy machine must not cause one. -->
              <timeoutConstant>15000</timeoutConstant>
              <timeoutFactor>3</timeoutFactor>
              <jvmArgs><jvmArg>-Dseeds=3</jvmArg></jvmArgs>
              <argLine>${milena.test.jvm.options}</argLine>
              <parseSurefireArgLine>false</parseSurefireArgLine>
              <outputFormats><format>HTML</format><format>XML</format></outputFormats>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Coverage with JaCoCo. All modules append to one file, so that a module's report includes the tests of the others. -->
      <id>coverage</id>
      <properties>
        <milena.test.agent>@{milena.coverage.agent}</milena.test.agent>
        <jacoco.destFile>${maven.multiModuleProjectDirectory}/target/jacoco.exec</jacoco.destFile>
        <jacoco.dataFile>${jacoco.destFile}</jacoco.dataFile>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId><artifactId>jacoco-maven-plugin</artifactId><version>${version.jacoco}</version>
            <executions>
              <execution>
                <id>record-coverage</id>
                <goals><goal>prepare-agent</goal></goals>
                <configuration>
                  <propertyName>milena.coverage.agent</propertyName>
                  <includes><include>org.milena.*</include></includes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn test -Dbuilt runs unit and integration tests on the classes and archives of an earlier build, and changes none of them. -->
      <id>built</id>
      <activation><property><name>built</name></property></activation>
      <properties>
        <maven.main.skip>true</maven.main.skip>
        <milena.test.compile.skip>true</milena.test.compile.skip>
        <maven.resources.skip>true</maven.resources.skip>
        <milena.it.phase>test</milena.it.phase>
        <milena.dist.phase>test</milena.dist.phase>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-ear-plugin</artifactId>
              <executions><execution><id>default-generate-application-xml</id><phase>none</phase></execution></executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
  </profiles>
</project>
