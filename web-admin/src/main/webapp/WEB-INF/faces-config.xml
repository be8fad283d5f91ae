<?xml version="1.0" encoding="UTF-8"?>
<faces-config xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
              xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/web-facesconfig_4_0.xsd" version="4.0">
  <factory>
    <exception-handler-factory>org.milena.web.page.ProblemHandler$Factory</exception-handler-factory>
    <render-kit-factory>org.milena.web.http.PageRenderKitFactory</render-kit-factory>
  </factory>
  <application>
    <el-resolver>org.milena.web.page.RecordResolver</el-resolver>
    <resource-handler>org.omnifaces.resourcehandler.VersionedResourceHandler</resource-handler>
    <locale-config><default-locale>en</default-locale><supported-locale>ko</supported-locale></locale-config>
    <!-- One for what all pages say, and one a subject. -->
    <resource-bundle><base-name>org.milena.web.text.Common</base-name><var>text</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Overview</base-name><var>overviewText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Topics</base-name><var>topicsText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Tiered</base-name><var>tieredText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Settings</base-name><var>settingsText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Messages</base-name><var>messagesText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Schemas</base-name><var>schemasText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Groups</base-name><var>groupsText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Queues</base-name><var>queuesText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Internal</base-name><var>internalText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Jms</base-name><var>jmsText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Transactions</base-name><var>transactionsText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Letters</base-name><var>lettersText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Brokers</base-name><var>brokersText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Backup</base-name><var>backupText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Health</base-name><var>healthText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Security</base-name><var>securityText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Users</base-name><var>usersText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Quotas</base-name><var>quotasText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Audit</base-name><var>auditText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Api</base-name><var>apiText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Times</base-name><var>timesText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Services</base-name><var>servicesText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Connect</base-name><var>connectText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Migration</base-name><var>migrationText</var></resource-bundle>
    <resource-bundle><base-name>org.milena.web.text.Sql</base-name><var>sqlText</var></resource-bundle>
  </application>
</faces-config>
