package org.milena.broker.authentication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.ListenerConfig;
import org.milena.broker.config.Proves;

/** Which {@code sasl.jaas.config} applies to a mechanism. */
class JaasConfigTest {

    @Test
    void aMalformedEntryIsAConfigError() {
        assertThatThrownBy(() -> JaasConfig.options(plain("sasl.jaas.config", "M required a=secret"), "M")).isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("sasl.jaas.config must be").hasMessageNotContaining("secret");
    }

    @Test
    @Proves("sasl.jaas.config")
    void aMechanismAcceptsOnlyItsOwnModule() {
        String own = "listener.name.sasl_plaintext.plain.sasl.jaas.config";
        assertThat(JaasConfig.options(plain(own, "x.PlainLoginModule required a=b;"), "PlainLoginModule")).contains(Map.of("a", "b"));
        assertThat(JaasConfig.options(plain("sasl.jaas.config", "x.ScramLoginModule required;"), "PlainLoginModule")).isEmpty();
        assertThatThrownBy(() -> JaasConfig.options(plain(own, "x.ScramLoginModule required;"), "PlainLoginModule")).hasMessageStartingWith(own);
        assertThatThrownBy(() -> JaasConfig.options(plain("sasl.jaas.config", "x.JndiLoginModule required;"), "PlainLoginModule"))
                .hasMessageContaining("loads no other login module");
    }

    private static ListenerConfig plain(String key, String value) {
        return BrokerConfig.of(Map.of("milena.data.dir", "unused", "listeners", "SASL_PLAINTEXT://127.0.0.1:0", key, value)).listenerConfigs().get(0)
                .forMechanism("PLAIN");
    }
}
