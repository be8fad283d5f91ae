<?xml version="1.0" encoding="UTF-8"?>
<connector xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
           xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/connector_2_1.xsd"
           version="2.1" metadata-complete="true">
  <display-name>Milena connector</display-name>
  <vendor-name>Milena</vendor-name>
  <eis-type>Milena, Apache Kafka</eis-type>
  <resourceadapter-version>0.6.0</resourceadapter-version>
  <resourceadapter>
    <resourceadapter-class>org.milena.connector.ra.MilenaResourceAdapter</resourceadapter-class>
    <config-property>
      <description>bootstrap.servers: the default for the beans, connection factories and topics of this adapter</description>
      <config-property-name>bootstrapServers</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
    </config-property>
    <config-property>
      <description>The path of a Kafka client properties file. Only bootstrap.servers, security.protocol, ssl.* and sasl.* are read</description>
      <config-property-name>clientConfigFile</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
    </config-property>
    <config-property>
      <description>security.protocol: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL</description>
      <config-property-name>securityProtocol</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
    </config-property>
    <config-property>
      <description>ssl.truststore.location: the trusted certificates. Default: the JVM's truststore</description>
      <config-property-name>sslTruststoreLocation</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
    </config-property>
    <config-property>
      <description>ssl.truststore.type: JKS, PKCS12 or PEM</description>
      <config-property-name>sslTruststoreType</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
    </config-property>
    <config-property>
      <description>ssl.truststore.password</description>
      <config-property-name>sslTruststorePassword</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
      <config-property-confidential>true</config-property-confidential>
    </config-property>
    <config-property>
      <description>ssl.keystore.location: the client's certificate and key</description>
      <config-property-name>sslKeystoreLocation</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
    </config-property>
    <config-property>
      <description>ssl.keystore.type: JKS, PKCS12 or PEM</description>
      <config-property-name>sslKeystoreType</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
    </config-property>
    <config-property>
      <description>ssl.keystore.password</description>
      <config-property-name>sslKeystorePassword</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
      <config-property-confidential>true</config-property-confidential>
    </config-property>
    <config-property>
      <description>ssl.key.location: the client's PEM key, if the keystore has only its certificates</description>
      <config-property-name>sslKeyLocation</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
    </config-property>
    <config-property>
      <description>ssl.key.password</description>
      <config-property-name>sslKeyPassword</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
      <config-property-confidential>true</config-property-confidential>
    </config-property>
    <config-property>
      <description>ssl.endpoint.identification.algorithm: https, or none to skip host name verification</description>
      <config-property-name>sslEndpointIdentificationAlgorithm</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
    </config-property>
    <config-property>
      <description>sasl.mechanism: PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER or GSSAPI</description>
      <config-property-name>saslMechanism</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
    </config-property>
    <config-property>
      <description>sasl.jaas.config: parsed for its options; no login module is loaded</description>
      <config-property-name>saslJaasConfig</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
      <config-property-confidential>true</config-property-confidential>
    </config-property>
    <config-property>
      <description>sasl.kerberos.service.name</description>
      <config-property-name>saslKerberosServiceName</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
    </config-property>
    <config-property>
      <description>sasl.oauthbearer.token.endpoint.url: an https URL, or the file URL of a token</description>
      <config-property-name>saslOauthbearerTokenEndpointUrl</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
    </config-property>
    <config-property>
      <description>sasl.oauthbearer.token: a fixed token</description>
      <config-property-name>saslOauthbearerToken</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
      <config-property-confidential>true</config-property-confidential>
    </config-property>
    <config-property>
      <description>sasl.username: for PLAIN and SCRAM, unless the container signs on</description>
      <config-property-name>userName</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
    </config-property>
    <config-property>
      <description>sasl.password</description>
      <config-property-name>password</config-property-name>
      <config-property-type>java.lang.String</config-property-type>
      <config-property-confidential>true</config-property-confidential>
    </config-property>
    <outbound-resourceadapter>
      <connection-definition>
        <managedconnectionfactory-class>org.milena.connector.ra.MilenaManagedConnectionFactory</managedconnectionfactory-class>
        <config-property>
          <description>bootstrap.servers: a comma-separated list of host:port. Default: the broker in this application server, without a socket</description>
          <config-property-name>bootstrapServers</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>client.id: identifies this client in the broker's logs and quotas</description>
          <config-property-name>clientId</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-value>milena-connector</config-property-value>
        </config-property>
        <config-property>
          <description>request.timeout.ms: how long to wait for a response before the connection is closed and the request is retried</description>
          <config-property-name>requestTimeoutMs</config-property-name>
          <config-property-type>java.lang.Integer</config-property-type>
          <config-property-value>30000</config-property-value>
        </config-property>
        <config-property>
          <description>delivery.timeout.ms: the maximum time for a send, including retries</description>
          <config-property-name>deliveryTimeoutMs</config-property-name>
          <config-property-type>java.lang.Integer</config-property-type>
          <config-property-value>30000</config-property-value>
        </config-property>
        <config-property>
          <description>retry.backoff.ms: the initial backoff between retries; it doubles up to one second</description>
          <config-property-name>retryBackoffMs</config-property-name>
          <config-property-type>java.lang.Integer</config-property-type>
          <config-property-value>100</config-property-value>
        </config-property>
        <config-property>
          <description>metadata.max.age.ms: how often topic metadata is refreshed</description>
          <config-property-name>metadataMaxAgeMs</config-property-name>
          <config-property-type>java.lang.Integer</config-property-type>
          <config-property-value>300000</config-property-value>
        </config-property>
        <config-property>
          <description>transaction.timeout.ms: how long a transaction may remain open before the broker aborts it</description>
          <config-property-name>transactionTimeoutMs</config-property-name>
          <config-property-type>java.lang.Integer</config-property-type>
          <config-property-value>60000</config-property-value>
        </config-property>
        <config-property>
          <description>Identifies this server's XA branches at the broker. It must be unique and stable across restarts. Default: the server's own name</description>
          <config-property-name>resourceManager</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>max.request.size: the maximum size of a record batch for one partition, in bytes</description>
          <config-property-name>maxRequestSize</config-property-name>
          <config-property-type>java.lang.Integer</config-property-type>
          <config-property-value>1048576</config-property-value>
        </config-property>
        <config-property>
          <description>compression.type: none, gzip, snappy, lz4 or zstd. Default: none</description>
          <config-property-name>compressionType</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>avro, protobuf or json-schema: the format of objects given to OutboundRecord.keyObject</description>
          <config-property-name>keyFormat</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>avro, protobuf or json-schema: the format of objects given to OutboundRecord.valueObject</description>
          <config-property-name>valueFormat</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>auto.register.schemas: whether an unknown schema is registered or refused</description>
          <config-property-name>autoRegisterSchemas</config-property-name>
          <config-property-type>java.lang.Boolean</config-property-type>
          <config-property-value>true</config-property-value>
        </config-property>
        <config-property>
          <description>schema.registry.url: URLs separated by commas. Default: the registry in this server</description>
          <config-property-name>schemaRegistryUrl</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>basic.auth.user.info: user:password for the schema registry</description>
          <config-property-name>schemaRegistryUserInfo</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-confidential>true</config-property-confidential>
        </config-property>
        <config-property>
          <description>bearer.auth.token: a token for the schema registry</description>
          <config-property-name>schemaRegistryToken</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-confidential>true</config-property-confidential>
        </config-property>
        <config-property>
          <description>The path of a Kafka client properties file. Only bootstrap.servers, security.protocol, ssl.* and sasl.* are read</description>
          <config-property-name>clientConfigFile</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>security.protocol: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL</description>
          <config-property-name>securityProtocol</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>ssl.truststore.location: the trusted certificates. Default: the JVM's truststore</description>
          <config-property-name>sslTruststoreLocation</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>ssl.truststore.type: JKS, PKCS12 or PEM</description>
          <config-property-name>sslTruststoreType</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>ssl.truststore.password</description>
          <config-property-name>sslTruststorePassword</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-confidential>true</config-property-confidential>
        </config-property>
        <config-property>
          <description>ssl.keystore.location: the client's certificate and key</description>
          <config-property-name>sslKeystoreLocation</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>ssl.keystore.type: JKS, PKCS12 or PEM</description>
          <config-property-name>sslKeystoreType</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>ssl.keystore.password</description>
          <config-property-name>sslKeystorePassword</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-confidential>true</config-property-confidential>
        </config-property>
        <config-property>
          <description>ssl.key.location: the client's PEM key, if the keystore has only its certificates</description>
          <config-property-name>sslKeyLocation</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>ssl.key.password</description>
          <config-property-name>sslKeyPassword</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-confidential>true</config-property-confidential>
        </config-property>
        <config-property>
          <description>ssl.endpoint.identification.algorithm: https, or none to skip host name verification</description>
          <config-property-name>sslEndpointIdentificationAlgorithm</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>sasl.mechanism: PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER or GSSAPI</description>
          <config-property-name>saslMechanism</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>sasl.jaas.config: parsed for its options; no login module is loaded</description>
          <config-property-name>saslJaasConfig</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-confidential>true</config-property-confidential>
        </config-property>
        <config-property>
          <description>sasl.kerberos.service.name</description>
          <config-property-name>saslKerberosServiceName</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>sasl.oauthbearer.token.endpoint.url: an https URL, or the file URL of a token</description>
          <config-property-name>saslOauthbearerTokenEndpointUrl</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>sasl.oauthbearer.token: a fixed token</description>
          <config-property-name>saslOauthbearerToken</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-confidential>true</config-property-confidential>
        </config-property>
        <config-property>
          <description>sasl.username: for PLAIN and SCRAM, unless the container signs on</description>
          <config-property-name>userName</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
          <description>sasl.password</description>
          <config-property-name>password</config-property-name>
          <config-property-type>java.lang.String</config-property-type>
          <config-property-confidential>true</config-property-confidential>
        </config-property>
        <connectionfactory-interface>org.milena.connector.MilenaConnectionFactory</connectionfactory-interface>
        <connectionfactory-impl-class>org.milena.connector.ra.ConnectionFactoryHandle</connectionfactory-impl-class>
        <connection-interface>org.milena.connector.MilenaConnection</connection-interface>
        <connection-impl-class>org.milena.connector.ra.ConnectionHandle</connection-impl-class>
      </connection-definition>
      <transaction-support>XATransaction</transaction-support>
      <authentication-mechanism>
        <authentication-mechanism-type>BasicPassword</authentication-mechanism-type>
        <credential-interface>jakarta.resource.spi.security.PasswordCredential</credential-interface>
      </authentication-mechanism>
      <reauthentication-support>false</reauthentication-support>
    </outbound-resourceadapter>
    <inbound-resourceadapter>
      <messageadapter>
        <messagelistener>
          <messagelistener-type>org.milena.connector.RecordListener</messagelistener-type>
          <activationspec>
            <activationspec-class>org.milena.connector.ra.RecordActivationSpec</activationspec-class>
            <required-config-property>
              <config-property-name>groupId</config-property-name>
            </required-config-property>
          </activationspec>
        </messagelistener>
        <messagelistener>
          <messagelistener-type>org.milena.connector.BatchListener</messagelistener-type>
          <activationspec>
            <activationspec-class>org.milena.connector.ra.BatchActivationSpec</activationspec-class>
            <required-config-property>
              <config-property-name>groupId</config-property-name>
            </required-config-property>
          </activationspec>
        </messagelistener>
      </messageadapter>
    </inbound-resourceadapter>
    <adminobject>
      <adminobject-interface>org.milena.connector.MilenaTopic</adminobject-interface>
      <adminobject-class>org.milena.connector.ra.DeclaredTopic</adminobject-class>
      <config-property>
        <description>The name of the Kafka topic</description>
        <config-property-name>topic</config-property-name>
        <config-property-type>java.lang.String</config-property-type>
      </config-property>
      <config-property>
        <description>The number of partitions with which the topic is created. Default: the broker's num.partitions</description>
        <config-property-name>partitions</config-property-name>
        <config-property-type>java.lang.String</config-property-type>
      </config-property>
      <config-property>
        <description>The replication factor with which the topic is created. Default: the broker's default.replication.factor</description>
        <config-property-name>replicationFactor</config-property-name>
        <config-property-type>java.lang.String</config-property-type>
      </config-property>
      <config-property>
        <description>Topic configs, as in retention.ms=604800000,cleanup.policy=[compact,delete]. Other configs use the broker's defaults</description>
        <config-property-name>configs</config-property-name>
        <config-property-type>java.lang.String</config-property-type>
      </config-property>
      <config-property>
        <description>bootstrap.servers: a comma-separated list of host:port. Default: the broker in this application server, without a socket</description>
        <config-property-name>bootstrapServers</config-property-name>
        <config-property-type>java.lang.String</config-property-type>
      </config-property>
      <config-property>
        <description>The path of a Kafka client properties file. Only bootstrap.servers, security.protocol, ssl.* and sasl.* are read</description>
        <config-property-name>clientConfigFile</config-property-name>
        <config-property-type>java.lang.String</config-property-type>
      </config-property>
    </adminobject>
  </resourceadapter>
</connector>
