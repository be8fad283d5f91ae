package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.resource.spi.InvalidPropertyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.client.security.SecurityConfig;

/** How the levels of security properties combine, and what fails a deployment. */
class ConnectionPropertiesTest {

    private final MilenaResourceAdapter adapter = new MilenaResourceAdapter();
    private final RecordActivationSpec spec = new RecordActivationSpec();

    @BeforeEach
    void configure(@TempDir Path dir) throws IOException {
        adapter.setClientConfigFile(Files.writeString(dir.resolve("client.properties"), """
                bootstrap.servers=kafka:9093
                acks=1
                security.protocol=SASL_SSL
                sasl.mechanism=SCRAM-SHA-512
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="all" password="a-secret";
                """).toString());
        spec.setGroupId("g");
        spec.setTopics("t");
    }

    @Test
    void aBeanInheritsFromTheAdapterAndMayOverrideIt() {
        assertThat(spec.access(adapter).bootstrapServers()).isEqualTo("kafka:9093");
        assertThat(spec.access(adapter).security().userName()).isEqualTo("all");
        spec.setUserName("shop");
        assertThatThrownBy(() -> spec.access(adapter).security().verify()).hasMessageContaining("both a user name and a password");
        spec.setPassword("s-secret");
        assertThat(spec.access(adapter).security().userName()).isEqualTo("shop");
        assertThat(spec.access(adapter).toString()).doesNotContain("secret");
    }

    @Test
    void aLevelWithItsOwnProtocolInheritsNoCredentials() {
        spec.setSecurityProtocol("PLAINTEXT");
        assertThat(spec.access(adapter).security()).isEqualTo(SecurityConfig.PLAINTEXT);
        spec.setSecurityProtocol("SASL_SSL");
        spec.setSaslMechanism("PLAIN");
        spec.setResourceAdapter(adapter);
        assertThatThrownBy(spec::validate).isInstanceOf(InvalidPropertyException.class).hasMessageContaining("needs credentials");
    }

    @Test
    void securityWithoutAnAddressIsRefused() {
        spec.setSecurityProtocol("SSL");
        assertThatThrownBy(spec::validate).isInstanceOf(InvalidPropertyException.class).hasMessageContaining("needs bootstrapServers");
    }

    @Test
    void aMissingTruststoreFailsTheConnectionFactory() {
        MilenaManagedConnectionFactory factory = new MilenaManagedConnectionFactory();
        factory.setResourceAdapter(adapter);
        factory.setSslTruststoreLocation("missing.jks");
        assertThatThrownBy(() -> factory.createConnectionFactory(new OneConnectionPool())).isInstanceOf(InvalidPropertyException.class)
                .hasMessageContaining("missing.jks");
    }
}
