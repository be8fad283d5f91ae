<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-persistence</artifactId>
  <name>Milena: persistence</name>
  <dependencies>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId></dependency>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId></dependency>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-database-postgresql</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId>
      <exclusions><exclusion><groupId>org.checkerframework</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId>
      <!-- every server brings these -->
      <exclusions>
        <exclusion><groupId>jakarta.persistence</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>jakarta.transaction</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>jakarta.inject</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>jakarta.xml.bind</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.glassfish.jaxb</groupId><artifactId>*</artifactId></exclusion>
        <!-- makes classes at run time: PersistenceUnit lets it make none -->
        <exclusion><groupId>net.bytebuddy</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <!-- As on a server: H2 2.4.240 asserts, while it moves chunks, that a hole ends where it need not, and would close the database -->
        <configuration><argLine>${milena.test.jvm.options} -da:org.h2.mvstore...</argLine></configuration>
      </plugin>
      <!-- PostgreSql: for the tests in servers -->
      <plugin><artifactId>maven-jar-plugin</artifactId><executions><execution><id>test-jar</id><goals><goal>test-jar</goal></goals></execution></executions></plugin>
    </plugins>
  </build>
</project>
