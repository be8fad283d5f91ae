<?xml version="1.0" encoding="UTF-8"?>
<!-- WildFly takes message-driven beans for JMS unless it is told which resource adapter feeds them. -->
<jboss:ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:jboss="urn:jboss:jakartaee:1.0" xmlns:mdb="urn:resource-adapter-binding:2.0" version="4.0">
  <assembly-descriptor>
    <mdb:resource-adapter-binding>
      <ejb-name>SingleRecords</ejb-name>
      <mdb:resource-adapter-name>#milena-connector.rar</mdb:resource-adapter-name>
    </mdb:resource-adapter-binding>
    <mdb:resource-adapter-binding>
      <ejb-name>RecordBatches</ejb-name>
      <mdb:resource-adapter-name>#milena-connector.rar</mdb:resource-adapter-name>
    </mdb:resource-adapter-binding>
    <mdb:resource-adapter-binding>
      <ejb-name>QueuedRecords</ejb-name>
      <mdb:resource-adapter-name>#milena-connector.rar</mdb:resource-adapter-name>
    </mdb:resource-adapter-binding>
    <mdb:resource-adapter-binding>
      <ejb-name>OrderedRecords</ejb-name>
      <mdb:resource-adapter-name>#milena-connector.rar</mdb:resource-adapter-name>
    </mdb:resource-adapter-binding>
  </assembly-descriptor>
</jboss:ejb-jar>
