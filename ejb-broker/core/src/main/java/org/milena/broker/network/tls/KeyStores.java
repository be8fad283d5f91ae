package org.milena.broker.network.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.UnrecoverableKeyException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import javax.net.ssl.TrustManagerFactory;
import org.milena.broker.config.ListenerConfig;
import org.milena.protocol.tls.Pem;

/** Reads PKCS#12, JKS and PEM stores. The message of each exception is a clause that names the cause. */
final class KeyStores {

    private static final byte JKS_FIRST_BYTE = (byte) 0xfe;

    private KeyStores() {
    }

    static KeyStore empty() throws GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try {
            store.load(null, null);
        } catch (IOException e) {
            throw new KeyStoreException(e);
        }
        return store;
    }

    /** A PKCS#12 or JKS store. */
    static KeyStore binary(byte[] content, ListenerConfig config, String passwordKey) throws GeneralSecurityException {
        String password = config.password(passwordKey);
        KeyStore store = KeyStore.getInstance(content.length > 0 && content[0] == JKS_FIRST_BYTE ? "JKS" : "PKCS12");
        try {
            store.load(new ByteArrayInputStream(content), password == null ? null : password.toCharArray());
            return store;
        } catch (IOException e) {
            throw new KeyStoreException(e.getCause() instanceof UnrecoverableKeyException ? config.decidingName(passwordKey) + " is wrong"
                    : "it is not a complete PKCS#12, JKS or PEM file");
        }
    }

    static TrustManagerFactory trustManagers(byte[] content, ListenerConfig config) throws GeneralSecurityException {
        KeyStore store;
        if (Pem.isPem(content)) {
            store = empty();
            for (X509Certificate certificate : new Pem(content).certificates()) {
                store.setCertificateEntry("trusted-" + store.size(), certificate);
            }
        } else {
            store = binary(content, config, "ssl.truststore.password");
        }
        for (String alias : Collections.list(store.aliases())) {
            if (store.getCertificate(alias) != null) {
                TrustManagerFactory factory = TrustManagerFactory.getInstance(config.text("ssl.trustmanager.algorithm"));
                factory.init(store);
                return factory;
            }
        }
        throw new KeyStoreException("it contains no certificate, or ssl.truststore.password is needed to read it");
    }
}
