package org.milena.broker.authentication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.ListenerConfig;
import org.milena.broker.config.Proves;

/** The syntax of {@code sasl.jaas.config}, and which entry applies to a mechanism. */
class JaasEntryTest {

    @Test
    void optionsMayBeQuotedEscapedAndCommented() {
        JaasEntry entry = JaasEntry.parse("key", """
                a.b.Plain$Module Required /* comment */ user_a-b="se;cr=\\"et" // comment
                    "user_c@d"='ö' useKeyTab=true empty="" ;""");
        assertThat(entry.module()).isEqualTo("a.b.Plain$Module");
        assertThat(entry.options()).isEqualTo(Map.of("user_a-b", "se;cr=\"et", "user_c@d", "ö", "useKeyTab", "true", "empty", ""));
        assertThat(entry.toString()).doesNotContain("cr=");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "secret", "M secret;", "M required a=\"secret\"", "M required secret;", "M required secret=;", "M required secret=",
        "M required secret=12;", "M required a=\"secret;", "M required; secret required;", "M required =secret;"})
    void anErrorNamesTheKeyAndNothingOfTheText(String text) {
        assertThatThrownBy(() -> JaasEntry.parse("the.key", text)).isInstanceOf(ConfigException.class).hasMessageStartingWith("the.key is not")
                .hasMessageNotContaining("secret");
    }

    @Test
    @Proves("sasl.jaas.config")
    void aMechanismAcceptsOnlyItsOwnModule() {
        String own = "listener.name.sasl_plaintext.plain.sasl.jaas.config";
        assertThat(JaasEntry.of(plain(own, "x.PlainLoginModule required a=b;"), "PlainLoginModule").orElseThrow().options()).containsEntry("a", "b");
        assertThat(JaasEntry.of(plain("sasl.jaas.config", "x.ScramLoginModule required;"), "PlainLoginModule")).isEmpty();
        assertThatThrownBy(() -> JaasEntry.of(plain(own, "x.ScramLoginModule required;"), "PlainLoginModule")).hasMessageStartingWith(own);
        assertThatThrownBy(() -> JaasEntry.of(plain("sasl.jaas.config", "x.JndiLoginModule required;"), "PlainLoginModule"))
                .hasMessageContaining("loads no other login module");
    }

    private static ListenerConfig plain(String key, String value) {
        return BrokerConfig.of(Map.of("milena.data.dir", "unused", "listeners", "SASL_PLAINTEXT://127.0.0.1:0", key, value)).listenerConfigs().get(0)
                .forMechanism("PLAIN");
    }
}
