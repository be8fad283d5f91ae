package org.milena.broker.network.tls;

import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;
import org.milena.broker.config.ListenerConfig;
import org.milena.protocol.tls.CertifiedKey;
import org.milena.protocol.tls.Pem;

/** The private keys and certificate chains of a listener. Each key matches its certificate, which was valid when it was loaded. Immutable. */
final class ServerKeys {

    private final KeyStore store;
    private final char[] keyPassword;
    /** One for each key, the key's own certificate first. */
    private final List<List<X509Certificate>> chains = new ArrayList<>();

    /** @throws GeneralSecurityException its message is a clause that names the cause */
    ServerKeys(byte[] content, ListenerConfig config, Instant now) throws GeneralSecurityException {
        String passwordKey = config.isSet("ssl.key.password") ? "ssl.key.password" : "ssl.keystore.password";
        String password = config.password(passwordKey);
        if (Pem.isPem(content)) {
            keyPassword = new char[0];
            store = fromPem(new Pem(content), password);
        } else {
            keyPassword = password == null ? new char[0] : password.toCharArray();
            store = KeyStores.binary(content, config, "ssl.keystore.password");
        }
        for (String alias : Collections.list(store.aliases())) {
            if (store.getCertificateChain(alias) != null) {
                add(alias, now);
            }
        }
        if (chains.isEmpty()) {
            throw new KeyStoreException("it contains no private key with a certificate, or ssl.keystore.password is needed to read it");
        }
    }

    private KeyStore fromPem(Pem pem, String password) throws GeneralSecurityException {
        CertifiedKey certified = pem.certifiedKey(password);
        KeyStore converted = KeyStores.empty();
        converted.setKeyEntry("key", certified.key(), keyPassword, certified.chain().toArray(X509Certificate[]::new));
        return converted;
    }

    private void add(String alias, Instant now) throws GeneralSecurityException {
        List<X509Certificate> chain = Arrays.stream(store.getCertificateChain(alias)).map(X509Certificate.class::cast).toList();
        X509Certificate own = chain.get(0);
        try {
            CertifiedKey.requireMatch((PrivateKey) store.getKey(alias, keyPassword), own);
        } catch (UnrecoverableKeyException e) {
            throw new KeyException("ssl.key.password is wrong or missing for the key " + alias);
        }
        if (now.isAfter(own.getNotAfter().toInstant())) {
            throw new CertificateException("the certificate " + subject(own) + " expired at " + own.getNotAfter().toInstant());
        }
        if (now.isBefore(own.getNotBefore().toInstant())) {
            throw new CertificateException("the certificate " + subject(own) + " is not valid before " + own.getNotBefore().toInstant());
        }
        chains.add(chain);
    }

    /** Returns its argument. */
    KeyManagerFactory init(KeyManagerFactory factory) throws GeneralSecurityException {
        factory.init(store, keyPassword);
        return factory;
    }

    /** All certificates that the listener presents. */
    List<X509Certificate> certificates() {
        return chains.stream().flatMap(List::stream).toList();
    }

    Set<String> algorithms() {
        return chains.stream().map(chain -> chain.get(0).getPublicKey().getAlgorithm()).collect(Collectors.toSet());
    }

    /** Among all certificates that the listener presents. */
    X509Certificate firstToExpire() {
        return chains.stream().flatMap(List::stream).min(Comparator.comparing(X509Certificate::getNotAfter)).orElseThrow();
    }

    /** A sentence for the log. */
    String describe() {
        X509Certificate first = firstToExpire();
        boolean isOwn = chains.stream().anyMatch(chain -> chain.get(0).equals(first));
        return "Its certificate " + subjects().stream().sorted().collect(Collectors.joining(" and ")) + " is valid until "
                + first.getNotAfter().toInstant() + (isOwn ? "" : ", when " + subject(first) + " in its chain expires");
    }

    /** Kafka's check of a dynamic update: clients that accept these certificates should accept the next ones. */
    void checkSuccessor(ServerKeys next, ListenerConfig config) throws CertificateException {
        if (!config.flag("ssl.allow.dn.changes") && !next.subjects().equals(subjects())) {
            throw new CertificateException("its subject " + next.subjects() + " differs from " + subjects() + ", and ssl.allow.dn.changes is false");
        }
        if (!config.flag("ssl.allow.san.changes") && !namesMissingIn(next).isEmpty()) {
            throw new CertificateException("it lacks alternative names of the current certificate, and ssl.allow.san.changes is false");
        }
    }

    /** The alternative names of these certificates that the next ones lack, in order. */
    List<String> namesMissingIn(ServerKeys next) throws CertificateException {
        Set<String> kept = next.alternativeNames();
        return alternativeNames().stream().filter(name -> !kept.contains(name)).sorted().toList();
    }

    private Set<String> subjects() {
        return chains.stream().map(chain -> subject(chain.get(0))).collect(Collectors.toSet());
    }

    private Set<String> alternativeNames() throws CertificateException {
        Set<String> names = new HashSet<>();
        for (List<X509Certificate> chain : chains) {
            Collection<List<?>> own = chain.get(0).getSubjectAlternativeNames();
            if (own != null) {
                own.forEach(name -> names.add(name.get(1) instanceof String text ? text : Arrays.deepToString(name.toArray())));
            }
        }
        return names;
    }

    static String subject(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().getName();
    }
}
