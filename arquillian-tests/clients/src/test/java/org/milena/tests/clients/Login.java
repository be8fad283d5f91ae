package org.milena.tests.clients;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.milena.testing.CertificateAuthority;

/**
 * One way to log in, as the config of a client. The keys are those of the configurations that the console generates.
 *
 * @param name   ends the name of the topic that the client uses
 * @param user   the principal's name
 * @param secret a password, a token, a client secret or the path of a keytab
 */
record Login(String name, Method method, String user, String secret) {

    /** A SASL mechanism, or a client certificate. With {@code OIDC}, the client fetches its token for OAUTHBEARER itself. */
    enum Method {
        PLAIN, SCRAM_SHA_256, SCRAM_SHA_512, OAUTHBEARER, OIDC, GSSAPI, CERTIFICATE;

        String mechanism() {
            return this == OIDC ? "OAUTHBEARER" : name().replace('_', '-');
        }
    }

    private static final String SECURITY = "org.apache.kafka.common.security.";

    /** Also read by the drivers of kafka-python, KafkaJS and sarama. */
    Map<String, String> librdkafka(SecuredBroker broker) {
        Map<String, String> config = common(broker);
        config.put("broker.address.family", "v4");
        config.put("ssl.ca.location", broker.file("ca.pem").toString());
        config.putAll(switch (method) {
            case CERTIFICATE -> Map.of("ssl.certificate.location", broker.file("certificate.pem").toString(),
                    "ssl.key.location", broker.file("key.pem").toString());
            case OIDC -> throw new IllegalArgumentException("Debian builds librdkafka without OIDC");
            case GSSAPI -> Map.of("sasl.kerberos.service.name", "kafka", "sasl.kerberos.keytab", secret, "sasl.kerberos.principal", user);
            default -> Map.of("sasl.username", user, "sasl.password", secret);
        });
        return config;
    }

    /** With PKCS#12 stores, since clients before 2.7 cannot read PEM. */
    Map<String, String> java(SecuredBroker broker) {
        Map<String, String> config = common(broker);
        config.putAll(store("truststore", broker.file("ca.p12")));
        String password = "username=\"" + user + "\" password=\"" + secret + "\"";
        config.putAll(switch (method) {
            case CERTIFICATE -> store("keystore", broker.file("client.p12"));
            case PLAIN -> jaas(SECURITY + "plain.PlainLoginModule", password);
            case SCRAM_SHA_256, SCRAM_SHA_512 -> jaas(SECURITY + "scram.ScramLoginModule", password);
            case OAUTHBEARER -> {
                config.put("sasl.login.callback.handler.class", JavaLoginDriver.GivenToken.class.getName());
                yield jaas(SECURITY + "oauthbearer.OAuthBearerLoginModule", password);
            }
            case OIDC -> {
                config.put("sasl.login.callback.handler.class", SECURITY + "oauthbearer.OAuthBearerLoginCallbackHandler");
                config.put("sasl.oauthbearer.token.endpoint.url", broker.tokenEndpoint());
                yield jaas(SECURITY + "oauthbearer.OAuthBearerLoginModule", "clientId=\"" + user + "\" clientSecret=\"" + secret + "\"");
            }
            case GSSAPI -> {
                config.put("sasl.kerberos.service.name", "kafka");
                yield jaas("com.sun.security.auth.module.Krb5LoginModule",
                        "useKeyTab=true storeKey=true keyTab=\"" + secret + "\" principal=\"" + user + "\"");
            }
        });
        return config;
    }

    private Map<String, String> common(SecuredBroker broker) {
        Map<String, String> config = new HashMap<>(Map.of("bootstrap.servers", broker.bootstrap(method), "security.protocol", "SSL"));
        if (method != Method.CERTIFICATE) {
            config.putAll(Map.of("security.protocol", "SASL_SSL", "sasl.mechanism", method.mechanism()));
        }
        return config;
    }

    private static Map<String, String> jaas(String module, String options) {
        return Map.of("sasl.jaas.config", module + " required " + options + ";");
    }

    private static Map<String, String> store(String kind, Path file) {
        return Map.of("ssl." + kind + ".type", "PKCS12", "ssl." + kind + ".location", file.toString(),
                "ssl." + kind + ".password", CertificateAuthority.PASSWORD);
    }
}
