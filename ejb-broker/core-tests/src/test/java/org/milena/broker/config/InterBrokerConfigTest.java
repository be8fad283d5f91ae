package org.milena.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys that select the inter-broker listener. */
class InterBrokerConfigTest {

    private static final String OPEN = "EXTERNAL://:9092,INTERNAL://:9093";
    private static final String MIXED = "EXTERNAL://:9092,SECURE://:9093";

    private static InterBrokerConfig of(String listeners, String name, String protocol) {
        Map<String, String> values = new HashMap<>(Map.of("listeners", listeners,
                "listener.security.protocol.map", "EXTERNAL:PLAINTEXT,INTERNAL:PLAINTEXT,SECURE:SASL_PLAINTEXT"));
        if (name != null) {
            values.put("inter.broker.listener.name", name);
        }
        if (protocol != null) {
            values.put("security.inter.broker.protocol", protocol);
        }
        return InterBrokerConfig.of(BrokerConfig.of(values));
    }

    @Test
    void theFirstListenerIsTheDefault() {
        assertThat(of(OPEN, null, null)).isEqualTo(of(OPEN, "external", null)).isEqualTo(of(OPEN, null, "PLAINTEXT"))
                .satisfies(config -> assertThat(config.listener()).isEqualTo("EXTERNAL"), config -> assertThat(config.warnings()).isEmpty());
    }

    @Test
    @Proves("security.inter.broker.protocol")
    void theProtocolSelectsAListenerOrTurnsOnTls() {
        assertThat(of(MIXED, null, "SASL_PLAINTEXT").listener()).isEqualTo("SECURE");
        assertThat(of(MIXED, null, "SASL_PLAINTEXT").requiresTls()).isFalse();
        assertThat(of(OPEN, null, "SSL").requiresTls()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "INTERNAL,,INTERNAL,inter.broker.listener.name now takes effect",
        ",SASL_SSL,EXTERNAL,security.inter.broker.protocol now takes effect",
        "MISSING,,EXTERNAL,'inter.broker.listener.name=MISSING matches none of the listeners [EXTERNAL, INTERNAL], so it has no effect'",
        ",SASL_PLAINTEXT,EXTERNAL,security.inter.broker.protocol=SASL_PLAINTEXT matches none",
        ",TLS,EXTERNAL,security.inter.broker.protocol=TLS is not one of"})
    void aConfigurationOfAnEarlierReleaseStartsWithAWarning(String name, String protocol, String listener, String warning) {
        InterBrokerConfig config = of(OPEN, name, protocol);
        assertThat(config.listener()).isEqualTo(listener);
        assertThat(config.warnings()).singleElement().asString().startsWith(warning);
    }

    @Test
    void aSecuredBrokerDoesNotStartWithAnUnusableValue() {
        assertThatThrownBy(() -> of(MIXED, "MISSING", null)).isInstanceOf(ConfigException.class).hasMessageContaining("MISSING matches none");
        assertThatThrownBy(() -> of(MIXED, null, "TLS")).isInstanceOf(ConfigException.class).hasMessageContaining("TLS is not one of");
    }
}
