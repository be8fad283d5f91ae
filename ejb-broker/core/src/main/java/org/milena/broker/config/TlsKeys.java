package org.milena.broker.config;

import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.milena.common.config.ConfigKeys;

/** The broker keys for TLS on the listeners. */
final class TlsKeys {

    static final String KEYSTORE_LOCATION = "ssl.keystore.location";

    private TlsKeys() {
    }

    static void define(ConfigKeys keys) {
        keystore(keys);
        clientCertificates(keys);
        protocol(keys);
    }

    private static void keystore(ConfigKeys keys) {
        keys.securityKey(KEYSTORE_LOCATION, Type.STRING, null).readPath().perListener().perBroker().high()
                .add("The file with a listener's private key and certificate chain. It is reloaded when it changes. A dynamic value needs the "
                        + "listener's prefix, and must name a file in the directory of the configured one.");
        keys.securityKey("ssl.key.location", Type.STRING, null).readPath().perListener()
                .add("The PEM file with the private key, such as tls.key, if ssl.keystore.location contains only the certificates, such as tls.crt. "
                        + "It is reloaded when it changes. Kafka's broker does not have this config.");
        keys.securityKey("ssl.keystore.type", Type.STRING, "JKS").perListener().check(storeTypes())
                .add("The format of the keystore. A file in another of these formats is recognized by its content.");
        keys.securityKey("ssl.keystore.password", Type.PASSWORD, null).perListener()
                .add("The password of a PKCS#12 or JKS keystore.");
        keys.securityKey("ssl.key.password", Type.PASSWORD, null).perListener()
                .add("The password of the private key, if it differs from ssl.keystore.password.");
        keys.securityKey("ssl.keystore.key", Type.PASSWORD, null).perListener()
                .add("The private key as PEM text, instead of ssl.keystore.location.");
        keys.securityKey("ssl.keystore.certificate.chain", Type.PASSWORD, null).perListener()
                .add("The certificate chain of ssl.keystore.key as PEM text, in any order.");
        keys.securityKey("ssl.keymanager.algorithm", Type.STRING, "SunX509").perListener().low()
                .add("The name of the JDK's KeyManagerFactory algorithm, which selects a key from the keystore.");
        keys.securityKey("ssl.allow.dn.changes", Type.BOOLEAN, "false").perListener().low()
                .add("Whether a keystore that is set dynamically may have a certificate with another subject.");
        keys.securityKey("ssl.allow.san.changes", Type.BOOLEAN, "false").perListener().low()
                .add("Whether a keystore that is set dynamically may lack alternative names of the current certificate.");
    }

    private static void clientCertificates(ConfigKeys keys) {
        keys.securityKey("ssl.client.auth", Type.STRING, "none").perListener().high()
                .check(ConfigDef.CaseInsensitiveValidString.in("required", "requested", "none"))
                .add("Whether clients must (required), may (requested) or do not (none) present a certificate. As in Kafka, a SASL_SSL listener uses "
                        + "only the config with its own prefix.");
        keys.securityKey("ssl.truststore.location", Type.STRING, null).readPath().perListener()
                .add("The file with the certificate authorities that are trusted to issue client certificates. It is reloaded when it changes.");
        keys.securityKey("ssl.truststore.type", Type.STRING, "JKS").perListener().check(storeTypes())
                .add("The format of the truststore. A file in another of these formats is recognized by its content.");
        keys.securityKey("ssl.truststore.password", Type.PASSWORD, null).perListener()
                .add("The password of a PKCS#12 or JKS truststore.");
        keys.securityKey("ssl.truststore.certificates", Type.PASSWORD, null).perListener()
                .add("The trusted certificates as PEM text, instead of ssl.truststore.location.");
        keys.securityKey("ssl.trustmanager.algorithm", Type.STRING, "PKIX").perListener().low()
                .add("The name of the JDK's TrustManagerFactory algorithm, which validates client certificates.");
        keys.securityKey("ssl.principal.mapping.rules", Type.STRING, "DEFAULT").perListener()
                .add("Rules of the form RULE:pattern/replacement/[LU], or DEFAULT, that map a client certificate's subject to a user name. "
                        + "The first rule that matches the whole subject applies. If none does, the connection is closed.");
        keys.securityKey("principal.builder.class", Type.STRING, null).perListener().low()
                .oneOf("org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder")
                .add("The class that derives principals. Only Kafka's default is supported; use ssl.principal.mapping.rules to derive user names.");
    }

    private static void protocol(ConfigKeys keys) {
        keys.securityKey("ssl.enabled.protocols", Type.LIST, "TLSv1.2,TLSv1.3").perListener()
                .check(ConfigDef.ValidList.in("TLSv1.3", "TLSv1.2", "TLSv1.1", "TLSv1"))
                .add("The TLS versions that a listener accepts. Versions before 1.2 are never accepted, even if they are listed.");
        keys.securityKey("ssl.cipher.suites", Type.LIST, null).perListener()
                .add("The cipher suites that a listener accepts, the preferred one first. By default AES-GCM and ChaCha20 with forward secrecy.");
        keys.securityKey("ssl.protocol", Type.STRING, "TLSv1.3").perListener().low().oneOf("TLS", "TLSv1.2", "TLSv1.3")
                .add("Accepted for compatibility. As in Kafka, ssl.enabled.protocols decides which versions a listener accepts.");
        keys.securityKey("ssl.endpoint.identification.algorithm", Type.STRING, "https").perListener().low()
                .check(ConfigDef.CaseInsensitiveValidString.in("https", ""))
                .add("Accepted for compatibility. Brokers always verify each other by their registered keys, not by host names.");
        keys.securityKey("ssl.provider", Type.STRING, null).perListener().low()
                .add("The name of an installed JSSE provider that a listener uses instead of BoringSSL or the JDK's default.");
        keys.securityKey("ssl.secure.random.implementation", Type.STRING, null).perListener().low()
                .add("The JDK's SecureRandom algorithm for a listener, which then does not use BoringSSL.");
        keys.securityKey("ssl.engine.factory.class", Type.STRING, null).perListener().low()
                .oneOf("org.apache.kafka.common.security.ssl.DefaultSslEngineFactory")
                .add("The class that creates TLS engines. Only Kafka's default is supported.");
        // Not milena.ssl.provider: that is ssl.provider with the prefix that every key may have.
        keys.securityKey("milena.tls.provider", Type.STRING, "auto").oneOf("auto", "boringssl", "jdk")
                .add("The TLS implementation. auto selects BoringSSL, which needs less CPU, and falls back to the JDK's if BoringSSL cannot be "
                        + "loaded or does not support a listener's config.");
    }

    private static ConfigDef.Validator storeTypes() {
        return ConfigDef.CaseInsensitiveValidString.in("JKS", "PKCS12", "PEM");
    }
}
