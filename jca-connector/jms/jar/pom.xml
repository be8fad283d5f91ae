<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.milena</groupId><artifactId>milena-jms-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>milena-jms</artifactId>
  <name>Milena: Jakarta Messaging for Java SE</name>
  <description>The provider in one jar, for Java SE and Spring. It needs only the Jakarta Messaging API.</description>
  <properties>
    <maven.install.skip>false</maven.install.skip>
  </properties>
  <dependencies>
    <dependency><groupId>jakarta.jms</groupId><artifactId>jakarta.jms-api</artifactId></dependency>
    <!-- Optional, so that applications do not get them: this jar has their classes. -->
    <dependency><groupId>org.milena</groupId><artifactId>milena-jms-provider</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>runtime</scope><optional>true</optional></dependency>
  </dependencies>
  <build>
    <finalName>milena-jms</finalName>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId>
        <configuration><flattenMode>oss</flattenMode></configuration>
      </plugin>
      <plugin>
        <!-- The client uses internal classes of one release of kafka-clients, so it must not meet the application's. -->
        <artifactId>maven-shade-plugin</artifactId><version>3.6.1</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <minimizeJar>true</minimizeJar>
              <artifactSet>
                <!-- The native libraries, which the client does not use, and the API -->
                <excludes>
                  <exclude>at.yawk.lz4:*</exclude><exclude>org.xerial.snappy:*</exclude><exclude>com.github.luben:*</exclude>
                  <exclude>io.netty:*</exclude><exclude>jakarta.*:*</exclude>
                </excludes>
              </artifactSet>
              <relocations>
                <relocation><pattern>org.milena.connector.</pattern><shadedPattern>org.milena.jms.shaded.connector.</shadedPattern></relocation>
                <relocation><pattern>org.milena.client.</pattern><shadedPattern>org.milena.jms.shaded.client.</shadedPattern></relocation>
                <relocation><pattern>org.milena.common.</pattern><shadedPattern>org.milena.jms.shaded.common.</shadedPattern></relocation>
                <relocation><pattern>org.milena.protocol.</pattern><shadedPattern>org.milena.jms.shaded.protocol.</shadedPattern></relocation>
                <relocation><pattern>com.fasterxml.jackson.</pattern><shadedPattern>org.milena.jms.shaded.jackson.</shadedPattern></relocation>
                <relocation><pattern>io.airlift.</pattern><shadedPattern>org.milena.jms.shaded.airlift.</shadedPattern></relocation>
                <relocation><pattern>org.slf4j.</pattern><shadedPattern>org.milena.jms.shaded.slf4j.</shadedPattern></relocation>
                <relocation>
                  <pattern>org.apache.kafka.</pattern><shadedPattern>org.milena.jms.shaded.kafka.</shadedPattern>
                  <!-- The client compares these names with the values of a user's config. -->
                  <excludes>
                    <exclude>org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler</exclude>
                    <exclude>org.apache.kafka.common.security.oauthbearer.secured.OAuthBearerLoginCallbackHandler</exclude>
                  </excludes>
                </relocation>
              </relocations>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <manifestEntries><Automatic-Module-Name>org.milena.jms</Automatic-Module-Name></manifestEntries>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
              </transformers>
              <filters>
                <!-- Included classes are kept, with all that they refer to. -->
                <filter><artifact>org.milena:milena-jms-provider</artifact><includes><include>org/**</include></includes></filter>
                <filter>
                  <artifact>org.apache.kafka:kafka-clients</artifact>
                  <excludes>
                    <exclude>META-INF/**</exclude><exclude>common/**</exclude><exclude>kafka/**</exclude><exclude>**/*.proto</exclude>
                    <exclude>**/fuzzer/**</exclude><exclude>LICENSE</exclude><exclude>NOTICE</exclude>
                  </excludes>
                </filter>
                <!-- This module's own META-INF has the licences and notices of all libraries. -->
                <filter><artifact>com.fasterxml.jackson.core:*</artifact><excludes><exclude>META-INF/**</exclude></excludes></filter>
                <filter><artifact>org.slf4j:*</artifact><excludes><exclude>META-INF/LICENSE*</exclude></excludes></filter>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/MANIFEST.MF</exclude><exclude>META-INF/maven/**</exclude><exclude>META-INF/versions/**</exclude>
                    <exclude>**/module-info.class</exclude>
                  </excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
