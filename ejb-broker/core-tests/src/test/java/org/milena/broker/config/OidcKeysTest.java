package org.milena.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.api.access.OidcSettings;

/** The keys reach the console's settings, or stop the start. The console's OidcClientTest shows what the settings do. */
class OidcKeysTest {

    private static final String PREFIX = "milena.login.oidc.";

    private static BrokerConfig config(Map<String, String> changes) {
        Map<String, String> values = new HashMap<>(Map.of(PREFIX + "issuer", "https://id.example.com/", PREFIX + "client.id", "console",
                PREFIX + "client.secret", "hush", "milena.login.roles", "*:viewer"));
        changes.forEach((key, value) -> values.put(key.startsWith("milena.") ? key : PREFIX + key, value));
        return BrokerConfig.of(values);
    }

    @Test
    @Proves({PREFIX + "issuer", PREFIX + "client.id", PREFIX + "client.secret", PREFIX + "scopes", PREFIX + "name.claim", PREFIX + "groups.claim",
        PREFIX + "console.url", PREFIX + "timeout.ms"})
    void everyKeyReachesTheConsole() {
        assertThat(OidcKeys.settings(BrokerConfig.of(Map.of()))).isEmpty();
        OidcSettings settings = OidcKeys.settings(config(Map.of("scopes", "email groups", "name.claim", "email", "groups.claim", "a.b",
                "console.url", "https://kafka.example.com/milena/", "timeout.ms", "500"))).orElseThrow();
        assertThat(settings).isEqualTo(new OidcSettings("https://id.example.com/", "console", "hush", List.of("openid", "email", "groups"), "email",
                "a.b", "https://kafka.example.com/milena", Duration.ofMillis(500)));
        assertThat(settings.toString()).doesNotContain("hush");
    }

    @ParameterizedTest
    @CsvSource({"issuer,'',has no effect without", "issuer,http://id.example.com,must use https",
        "issuer,http://127.0.0.1.example.com,must use https",
        "issuer,https://a:hush@id.example.com,without credentials", "issuer,https://id.example.com/.well-known/openid-configuration,issuer itself",
        "client.id,'',It requires", "milena.login.roles,'',It requires", "console.url,kafka.example.com,http or https URL"})
    void anIncompleteOrUnsafeConfigurationStopsTheStart(String key, String value, String message) {
        assertThatThrownBy(() -> config(Map.of(key, value))).isInstanceOf(ConfigException.class).hasMessageContaining(message)
                .hasMessageNotContaining("hush");
    }
}
