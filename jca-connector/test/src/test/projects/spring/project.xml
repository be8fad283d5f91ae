<?xml version="1.0" encoding="UTF-8"?>
<!-- OtherVersionsIT replaces the names between at signs. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId><version>@boot@</version><relativePath/></parent>
  <groupId>com.acme</groupId>
  <artifactId>shop</artifactId>
  <version>1</version>
  <properties><kafka.version>@kafka@</kafka.version></properties>
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.milena</groupId><artifactId>milena-bom</artifactId><version>@milena@</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>
  <dependencies>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter</artifactId></dependency>
    <dependency><groupId>@starter.group@</groupId><artifactId>@starter@</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-test</artifactId><scope>test</scope></dependency>
    @dependency@
  </dependencies>
</project>
