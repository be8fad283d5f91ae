<?xml version="1.0" encoding="UTF-8"?>
<beans xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
       xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/beans_4_0.xsd"
       version="4.0" bean-discovery-mode="annotated">
  <scan>
    <!-- a server without MicroProfile Health (WildFly's standalone.xml) would complain of each class -->
    <exclude name="org.milena.broker.api.health.*">
      <if-class-not-available name="org.eclipse.microprofile.health.HealthCheck"/>
    </exclude>
    <!-- An application that bundles this jar has no broker to check. -->
    <exclude name="org.milena.broker.api.health.*">
      <if-class-not-available name="org.milena.broker.Broker"/>
    </exclude>
    <!-- In Milena's EAR, the enterprise beans themselves are injected. -->
    <exclude name="org.milena.broker.api.application.*">
      <if-class-available name="org.milena.broker.Broker"/>
    </exclude>
  </scan>
</beans>
