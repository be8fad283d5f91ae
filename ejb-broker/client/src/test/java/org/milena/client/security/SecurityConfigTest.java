package org.milena.client.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which configurations are accepted, and that a refusal names the cause and no secret. */
class SecurityConfigTest {

    private static SecurityConfig config(String protocol, String pairs) {
        Map<String, String> config = new HashMap<>(Map.of("security.protocol", protocol));
        for (String pair : pairs.split("&")) {
            config.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
        }
        return SecurityConfig.of(config);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            TLS | acks=1 | security.protocol must be
            PLAINTEXT | ssl.key.password=hush | ssl.key.password would have no effect
            SSL | sasl.password=hush | sasl.password would have no effect
            SSL | ssl.trustore.location=x | ssl.trustore.location is not supported
            SSL | ssl.engine.factory.class=java.lang.String | is not supported
            SSL | security.providers=x | is not supported
            SSL | ssl.endpoint.identification.algorithm=false | must be https, none or empty
            SSL | ssl.keystore.type=PEM&ssl.keystore.key=hush&ssl.keystore.certificate.chain=x | ssl.* configuration is invalid
            SSL | ssl.key.location=tls.key | needs a PEM file with the certificates
            SASL_SSL | sasl.mechanism=DIGEST-MD5 | sasl.mechanism must be
            SASL_SSL | sasl.username=u&sasl.password=hush | not supported with sasl.mechanism=GSSAPI
            SASL_SSL | sasl.mechanism=PLAIN&sasl.jaas.config=a.JndiLoginModule required password=hush; | does not match
            SASL_SSL | sasl.mechanism=PLAIN&sasl.jaas.config=a.PlainLoginModule required password=very hush; | Check the quotes
            SASL_SSL | sasl.mechanism=PLAIN&sasl.jaas.config=a.PlainLoginModule required password=a hush=b; | option that is not supported
            SASL_SSL | sasl.mechanism=PLAIN&sasl.password=x&sasl.jaas.config=a.PlainLoginModule required password=hush; | differ
            SASL_SSL | sasl.mechanism=OAUTHBEARER | exactly one of
            SASL_SSL | sasl.mechanism=OAUTHBEARER&sasl.oauthbearer.token.endpoint.url=https://u:hush@idp.example/ | without a user name
            SASL_SSL | sasl.mechanism=OAUTHBEARER&sasl.login.callback.handler.class=com.acme.Handler | loads none
            SASL_SSL | sasl.kerberos.service.name=kafka&sasl.jaas.config=a.Krb5LoginModule required useTicketCache=true; | keyTab
            """)
    void refuses(String protocol, String pairs, String message) {
        assertThatThrownBy(() -> config(protocol, pairs).verify()).isInstanceOf(IllegalArgumentException.class).hasMessageContaining(message)
                .satisfies(e -> assertThat(e + " " + e.getCause()).doesNotContain("hush"));
    }

    @Test
    void aJaasEntryIsOnlyText() {
        SecurityConfig jaas = config("sasl_ssl", """
                sasl.mechanism=PLAIN&sasl.jaas.config=no.such.PlainLoginModule REQUIRED /* a comment */ username=shop-1 password="a\\"; //b";""");
        assertThat(jaas).isEqualTo(config("SASL_SSL", "sasl.mechanism=PLAIN").withPassword("shop-1", "a\"; //b"))
                .isNotEqualTo(jaas.withPassword("shop-1", "other")).hasToString("security.protocol=SASL_SSL, sasl.mechanism=PLAIN");
    }
}
