<?xml version="1.0" encoding="UTF-8"?>
<jboss-deployment-structure xmlns="urn:jboss:deployment-structure:1.3">
  <ear-subdeployments-isolated>false</ear-subdeployments-isolated>
  <deployment>
    <!-- what the EAR does not use of what every server has; WildFly warns of an exclusion of what it has not -->
    <exclude-subsystems>
      <subsystem name="datasources"/>
      <subsystem name="jpa"/>
    </exclude-subsystems>
    <dependencies>
      <!-- sun.misc.Unsafe: Netty's direct buffers -->
      <module name="jdk.unsupported"/>
    </dependencies>
  </deployment>
  <sub-deployment name="milena-ejb-broker.jar">
    <!-- Replaces the list above. With jaxrs, the broker's managed threads share RESTEasy's context with the thread that deployed the broker,
         and keep any REST application that this thread deploys, earlier or later, in memory. -->
    <exclude-subsystems>
      <subsystem name="datasources"/>
      <subsystem name="jaxrs"/>
      <subsystem name="jpa"/>
    </exclude-subsystems>
  </sub-deployment>
</jboss-deployment-structure>
