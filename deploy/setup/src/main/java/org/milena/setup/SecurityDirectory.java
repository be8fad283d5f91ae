package org.milena.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.milena.protocol.tls.CertifiedKey;

/** The directory {@code security} of an installation. It decides which certificate the broker uses: a given one, the current one or a new one. */
record SecurityDirectory(Path path) {

    static final String ROOTS = "ca.pem";
    static final String PASSWORD = "admin-password";
    static final String AUTHORITY = "ca-key.pem";
    static final int DEFAULT_DAYS = 730;

    Path keystore() {
        return path.resolve("broker.pem");
    }

    Path roots() {
        return path.resolve(ROOTS);
    }

    /** What further brokers need. */
    Path cluster() {
        return path.resolve("cluster");
    }

    List<X509Certificate> currentRoots() {
        return Files.exists(roots()) ? PemFiles.certificates(roots()) : List.of();
    }

    ServerIdentity prepare(Options options, List<Host> hosts, Instant now, FileChanges changes) throws GeneralSecurityException, IOException {
        List<X509Certificate> trusted = options.join == null ? currentRoots() : PemFiles.certificates(options.join.resolve(ROOTS));
        CertifiedKey key = options.bundledKey == null && options.certificate == null ? currentOrIssued(options, hosts, trusted, now, changes)
                : givenKey(options);
        List<X509Certificate> authorities = options.authorities == null ? trusted : PemFiles.certificates(options.authorities);
        ServerIdentity identity = ServerIdentity.verify(key, Stream.concat(authorities.stream(), options.bundledRoots.stream()).toList(), hosts, now);
        X509Certificate root = identity.roots().get(0);
        if (!trusted.isEmpty() && !trusted.contains(root) && (options.authorities == null || options.join != null)) {
            throw new SetupException("The certificate's CA is " + root.getSubjectX500Principal().getName() + ", which the cluster's clients and "
                    + "brokers do not trust. To change the CA, run this command on the first broker with all CAs to trust in --ca.");
        }
        putRoots(identity, changes);
        changes.put(keystore(), PemFiles.format(identity.presented()));
        return identity;
    }

    void putRoots(ServerIdentity identity, FileChanges changes) throws GeneralSecurityException, IOException {
        changes.putPublic(roots(), PemFiles.format(identity.roots()));
        changes.putPublic(cluster().resolve(ROOTS), PemFiles.format(identity.roots()));
    }

    private static CertifiedKey givenKey(Options options) {
        if (options.bundledKey != null) {
            return options.bundledKey;
        }
        return PemFiles.certifiedKey(options.certificate, options.key == null ? options.certificate : options.key,
                options.keyPasswordFile == null ? null : InputFiles.password(options.keyPasswordFile));
    }

    private CertifiedKey currentOrIssued(Options options, List<Host> hosts, List<X509Certificate> trusted, Instant now, FileChanges changes)
            throws GeneralSecurityException, IOException {
        Set<Host> names = new LinkedHashSet<>(hosts);
        if (Files.exists(keystore())) {
            CertifiedKey current = PemFiles.certifiedKey(keystore(), keystore(), null);
            List<Host> certified = Host.namedBy(current.chain().get(0));
            if (!options.renew && options.days == null && trusted.containsAll(currentRoots())
                    && hosts.stream().allMatch(host -> host.isAmong(certified))) {
                return current;
            }
            if (options.hosts.isEmpty()) {
                names.addAll(certified);
            }
        }
        if (hosts.get(0).isLoopback()) {
            names.addAll(List.of(new Host("localhost"), new Host("127.0.0.1")));
        }
        return authority(options, trusted, now, changes)
                .issue(List.copyOf(names), now, Duration.ofDays(options.days == null ? DEFAULT_DAYS : options.days));
    }

    /** A joining broker uses the CA's key, but keeps no copy of it. */
    private Authority authority(Options options, List<X509Certificate> trusted, Instant now, FileChanges changes)
            throws GeneralSecurityException, IOException {
        Path file = (options.join == null ? cluster() : options.join).resolve(AUTHORITY);
        if (Files.exists(file)) {
            CertifiedKey root = PemFiles.certifiedKey(file, file, null);
            if (trusted.isEmpty() || trusted.containsAll(root.chain())) {
                return new Authority(root);
            }
        }
        if (!trusted.isEmpty() || Files.exists(keystore())) {
            throw new SetupException("A new certificate is needed, but the key of the cluster's CA is not in " + file + ". Give one of your own "
                    + "CA with --cert. For a generated CA, name a copy of the first broker's security/cluster with --join. "
                    + "A broker that was started from a bundle gets it from bin/milena cluster renew.");
        }
        Authority generated = Authority.generate(now);
        changes.put(file, PemFiles.format(generated.root()));
        return generated;
    }
}
