<?xml version="1.0" encoding="UTF-8"?>
<arquillian xmlns="http://jboss.org/schema/arquillian" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
            xsi:schemaLocation="http://jboss.org/schema/arquillian http://jboss.org/schema/arquillian/arquillian_1_0.xsd">
  <container qualifier="wildfly" default="true">
    <configuration>
      <property name="jbossHome">${wildfly.home}</property>
      <property name="serverConfig">standalone.xml</property>
      <property name="javaVmArguments">-Xmx768m -XX:TieredStopAtLevel=1 -Djboss.http.port=${milena.test.wildfly.http} -Djboss.https.port=${milena.test.wildfly.https} -Djboss.management.http.port=${milena.test.wildfly.management}</property>
      <property name="managementPort">${milena.test.wildfly.management}</property>
      <property name="startupTimeoutInSeconds">180</property>
    </configuration>
  </container>
  <container qualifier="payara">
    <configuration>
      <property name="adminHost">localhost</property>
      <property name="adminPort">${milena.test.payara.admin}</property>
    </configuration>
  </container>
</arquillian>
