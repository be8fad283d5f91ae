<?xml version="1.0" encoding="UTF-8"?>
<module name="org.milena.jms.wildfly" xmlns="urn:jboss:module:1.9">
  <resources>
    <resource-root path="milena-jms-wildfly.jar"/>
  </resources>
  <dependencies>
    <module name="java.xml"/>
    <module name="org.jboss.as.controller"/>
    <module name="org.jboss.as.ee"/>
    <module name="org.jboss.as.naming"/>
    <module name="org.jboss.as.server"/>
    <module name="org.jboss.dmr"/>
    <module name="org.jboss.modules"/>
    <module name="org.jboss.msc"/>
    <module name="org.jboss.staxmapper"/>
    <module name="org.wildfly.extension.messaging-activemq" optional="true"/>
  </dependencies>
</module>
