package org.milena.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.ExternalRegistrySettings;

class ExternalRegistryKeysTest {

    private static final String URL = "milena.schema.registry.url";
    private static final String USER_INFO = "milena.schema.registry.basic.auth.user.info";
    private static final String TOKEN = "milena.schema.registry.bearer.auth.token";

    @Test
    void severalUrlsAreSeparatedByCommas() {
        assertThat(ExternalRegistryKeys.settings(BrokerConfig.of(Map.of()))).isEmpty();
        assertThat(settings(Map.of(URL, "http://a:8081, https://b/api,")))
                .isEqualTo(new ExternalRegistrySettings(List.of("http://a:8081", "https://b/api"), null));
        assertThatThrownBy(() -> BrokerConfig.of(Map.of(URL, "http://a, http://kim:secret@b"))).hasMessageContaining("without credentials");
    }

    @Test
    @Proves({USER_INFO, TOKEN})
    void credentialsBecomeAnAuthorizationHeader() {
        assertThat(settings(Map.of(URL, "http://a", USER_INFO, "kim:secret")).authorization()).isEqualTo("Basic a2ltOnNlY3JldA==");
        assertThat(settings(Map.of(URL, "http://a", TOKEN, "abc.def")).authorization()).isEqualTo("Bearer abc.def");
        assertThat(settings(Map.of(URL, "http://a", TOKEN, "abc.def")).toString()).doesNotContain("abc.def");
    }

    @Test
    void unusableCredentialsAreRefusedWithoutBeingPrinted() {
        Map.of(Map.of(URL, "http://a", USER_INFO, "hunter2"), "user:password", Map.of(URL, "http://a", TOKEN, "Bearer hunter2"), "without spaces",
                Map.of(URL, "http://a", USER_INFO, "kim:hunter2", TOKEN, "hunter2"), "not both", Map.of(TOKEN, "hunter2"), "no effect without")
                .forEach((keys, reason) -> assertThatThrownBy(() -> settings(keys)).hasMessageContaining(reason)
                        .hasMessageNotContaining("hunter2"));
    }

    private static ExternalRegistrySettings settings(Map<String, String> keys) {
        return ExternalRegistryKeys.settings(BrokerConfig.of(keys)).orElseThrow();
    }
}
