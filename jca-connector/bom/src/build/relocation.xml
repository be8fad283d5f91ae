<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.milena</groupId>
  <artifactId>@artifact@</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <distributionManagement>
    <relocation>
      <version>@version@</version>
      <message>Milena's releases are numbered now. Replace 0.1.0-SNAPSHOT with @version@.</message>
    </relocation>
  </distributionManagement>
  <!-- For the BOM: Maven does not follow a relocation when it imports one. -->
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.milena</groupId><artifactId>milena-bom</artifactId><version>@version@</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>
</project>
