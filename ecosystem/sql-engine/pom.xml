<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-ecosystem</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-sql-engine</artifactId>
  <name>Milena: SQL, the process that runs Flink</name>
  <properties><milena.test.module>milena-embedded-broker</milena.test.module></properties>
  <dependencies>
    <dependency><groupId>org.milena</groupId><artifactId>milena-common</artifactId></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-schema-formats</artifactId></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-sql-messages</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-csv</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-clients</artifactId><version>${version.flink}</version></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-table-api-java-bridge</artifactId><version>${version.flink}</version></dependency>
    <!-- Not flink-table-planner-loader, which hides the classes that the plan steps use. -->
    <dependency>
      <groupId>org.apache.flink</groupId><artifactId>flink-table-planner_2.12</artifactId><version>${version.flink}</version>
      <exclusions>
        <exclusion><groupId>org.immutables</groupId><artifactId>*</artifactId></exclusion>
        <!-- flink-table-runtime contains it. -->
        <exclusion><groupId>org.codehaus.janino</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.scala-lang</groupId><artifactId>scala-compiler</artifactId></exclusion>
        <exclusion><groupId>org.scala-lang</groupId><artifactId>scala-reflect</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- An annotation in Calcite's classes, without which the compiler warns. -->
    <dependency><groupId>org.apiguardian</groupId><artifactId>apiguardian-api</artifactId><version>1.1.2</version><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-table-runtime</artifactId><version>${version.flink}</version></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-connector-base</artifactId><version>${version.flink}</version></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-connector-files</artifactId><version>${version.flink}</version></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-json</artifactId><version>${version.flink}</version></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-statebackend-rocksdb</artifactId><version>${version.flink}</version></dependency>
    <!-- Has its own, relocated kafka-clients: the sink depends on that version's private fields. -->
    <dependency>
      <groupId>org.apache.flink</groupId><artifactId>flink-sql-connector-kafka</artifactId><version>5.0.0-2.2</version>
      <exclusions>
        <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>jakarta.json</groupId><artifactId>jakarta.json-api</artifactId><version>2.1.3</version></dependency>
    <dependency><groupId>org.eclipse.parsson</groupId><artifactId>parsson</artifactId><version>${version.parsson}</version><scope>runtime</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>connect-json</artifactId><version>${version.kafka}</version><scope>test</scope></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>test</scope></dependency>
    <!-- SQLite's sqllogictest and its parser. The dependencies serve only its command line. -->
    <dependency>
      <groupId>net.hydromatic</groupId><artifactId>sql-logic-test</artifactId><version>${version.sqllogictest}</version><scope>test</scope>
      <exclusions>
        <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-broker-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-schema-registry</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
    <dependency><groupId>org.milena</groupId><artifactId>milena-persistence</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- The planner's classes refer to annotations that its jar lacks. -->
          <compilerArgs combine.children="append"><arg>-Xlint:-classfile</arg></compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Flink's FLOOR and CEIL label a DECIMAL with the number of its digits, which fails this class's assertion and changes no result. -->
          <argLine>${milena.test.jvm.options} -da:org.apache.flink.table.data.writer.AbstractBinaryWriter</argLine>
          <systemPropertyVariables>
            <java.util.logging.config.file>${project.basedir}/src/test/resources/logging.properties</java.util.logging.config.file>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <!-- The process's class path, which milena-sql.war carries. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase><goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope><excludeGroupIds>io.netty</excludeGroupIds><stripVersion>true</stripVersion><silent>true</silent>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
