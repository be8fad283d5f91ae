package org.milena.tests.connector;

import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Ports;
import org.milena.testing.server.AppServer;

/**
 * An XA pool that reaches the server's broker through a SASL_SSL listener, with credentials from the container. No other resource has its resource
 * manager's name, so its branches are recovered only if recovery logs in too.
 */
final class SignedOnPool {

    private static final String USER = "shop";
    private static final String PASSWORD = "shop-secret";

    private final Path clientConfig;

    /** Configures a server that has not started yet. */
    SignedOnPool(AppServer server, String ear) throws IOException {
        CertificateAuthority authority = new CertificateAuthority();
        Path directory = server.directory();
        String address = "127.0.0.1:" + Ports.reserve();
        // Both sides present this certificate, from separate files and with the authority first.
        X509Bundle certificate = authority.issue("CN=server");
        Path chain = Files.writeString(directory.resolve("tls.crt"), authority.root().getCertificatePEM() + certificate.getCertificatePEM());
        Path key = Files.writeString(directory.resolve("tls.key"), certificate.getPrivateKeyPEM());
        Path trusted = authority.writePemTruststore(directory.resolve("ca.pem"));
        server.config().putAll(Map.of("listeners", "PLAINTEXT://" + server.bootstrap() + ",SASL_SSL://" + address, "ssl.keystore.type", "PEM",
                "ssl.keystore.location", chain.toString(), "ssl.key.location", key.toString(),
                "ssl.truststore.location", trusted.toString(), "listener.name.sasl_ssl.ssl.client.auth", "required",
                "sasl.enabled.mechanisms", "PLAIN", "listener.name.sasl_ssl.plain.sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required user_%s=\"%s\";".formatted(USER, PASSWORD)));
        clientConfig = Files.writeString(directory.resolve("client.properties"), """
                bootstrap.servers=%s
                security.protocol=SASL_SSL
                sasl.mechanism=PLAIN
                ssl.truststore.type=PEM
                ssl.truststore.location=%s
                ssl.keystore.location=%s
                ssl.key.location=%s
                """.formatted(address, trusted, chain, key));
        server.jvmOptions().add("-D" + Accounts.COPYING_FACTORY + "=" + (AppServer.isWildFly() ? "java:/milena/signed-on" : "java:app/signed-on"));
        if (AppServer.isWildFly()) {
            configureWildFly(server, ear);
        }
    }

    private void configureWildFly(AppServer server, String ear) throws IOException {
        server.editConfiguration("<subsystem xmlns=\"urn:wildfly:elytron:[^>]*>", """
                $0<authentication-client>
                    <authentication-configuration name="milena" authentication-name="%s">
                        <credential-reference clear-text="%s"/>
                    </authentication-configuration>
                    <authentication-context name="milena"><match-rule authentication-configuration="milena"/></authentication-context>
                </authentication-client>""".formatted(USER, PASSWORD));
        server.editConfiguration("(<subsystem xmlns=\"urn:jboss:domain:resource-adapters:[^\"]*\")/>", """
                $1><resource-adapters><resource-adapter id="signed-on">
                    <archive>%s#milena-connector.rar</archive>
                    <transaction-support>XATransaction</transaction-support>
                    <connection-definitions>
                        <connection-definition class-name="org.milena.connector.ra.MilenaManagedConnectionFactory"
                                jndi-name="java:/milena/signed-on" pool-name="signed-on">
                            <config-property name="clientConfigFile">%s</config-property>
                            <config-property name="resourceManager">signed-on</config-property>
                            <security><elytron-enabled>true</elytron-enabled><authentication-context>milena</authentication-context></security>
                        </connection-definition>
                    </connection-definitions>
                </resource-adapter></resource-adapters></subsystem>""".formatted(ear, clientConfig));
    }

    /** Payara cannot undeploy an adapter that a pool of the server uses, so there the pool belongs to the application. */
    EnterpriseArchive addTo(EnterpriseArchive ear) {
        return AppServer.isWildFly() ? ear : ear.addAsManifestResource(new StringAsset("""
                <!DOCTYPE resources PUBLIC "-//GlassFish.org//DTD GlassFish Application Server 3.1 Resource Definitions//EN"
                        "http://glassfish.org/dtds/glassfish-resources_1_5.dtd">
                <resources>
                    <connector-connection-pool name="java:app/signed-on-pool" resource-adapter-name="accounts#milena-connector" steady-pool-size="0"
                            connection-definition-name="org.milena.connector.MilenaConnectionFactory" transaction-support="XATransaction">
                        <property name="clientConfigFile" value="%s"/>
                        <property name="resourceManager" value="signed-on"/>
                        <property name="userName" value="%s"/>
                        <property name="password" value="%s"/>
                    </connector-connection-pool>
                    <connector-resource jndi-name="java:app/signed-on" pool-name="java:app/signed-on-pool"/>
                </resources>
                """.formatted(clientConfig, USER, PASSWORD)), "glassfish-resources.xml");
    }
}
