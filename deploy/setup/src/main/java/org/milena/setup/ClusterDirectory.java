package org.milena.setup;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directory of {@code bin/milena cluster} on the operator's machine, for one command. It has the CA, the shared configs and the list of brokers,
 * from which every bundle is derived. Nothing is written until every check has passed, and no connection is opened.
 */
final class ClusterDirectory {

    static final String SQL = "database.sql";
    private static final String MEMBERS = "cluster.properties";
    private static final String CONFIGS = "milena.properties";
    private static final String LOCK = ".lock";
    private static final String NEXT_AUTHORITY = "next-ca-key.pem";
    private static final String ONE_AT_A_TIME = "Give one broker at a time its new bundle, with bin/milena install --bundle FILE. It takes only "
            + "the certificates from it.";

    /** The steps of replacing the CA, in their order. All brokers take the bundles of one step before the next. */
    enum RotationStep {
        /** A second CA is trusted. */
        TRUST,
        /** The second CA issues the certificates. */
        ISSUE,
        /** The first CA is no longer trusted. */
        FINISH
    }

    /** What the bundles of a cluster have in common. */
    private record Shared(Authority authority, List<X509Certificate> roots, SharedConfigs configs, String adminPassword,
                          Optional<String> databaseCa) {

        Shared with(Authority issuer, List<X509Certificate> trusted) {
            return new Shared(issuer, trusted, configs, adminPassword, databaseCa);
        }
    }

    private final Path path;
    private final Instant now;
    private final FileChanges changes = new FileChanges();
    private final List<String> notes = new ArrayList<>();

    ClusterDirectory(Path path, Instant now) {
        this.path = path.toAbsolutePath().normalize();
        this.now = now;
    }

    /** The list of brokers is written last, so the other commands refuse a directory that a crash has left incomplete. */
    ClusterSummary create(List<String> brokers, MetadataDatabase database, Optional<Path> databaseCa, SharedConfigs own)
            throws GeneralSecurityException, IOException {
        requireEmpty();
        ClusterMembers members = ClusterMembers.ofNewCluster();
        for (String broker : brokers) {
            members = members.with(broker);
        }
        String databasePassword = RandomText.password();
        Optional<String> sql = own.hasLogin() ? Optional.empty() : Optional.of(database.sql(databasePassword));
        Authority authority = Authority.generate(now);
        Shared shared = new Shared(authority, authority.root().chain(), own.completed(database, databasePassword, brokers.size()),
                RandomText.password(),
                databaseCa.isPresent() ? Optional.of(PemFiles.format(PemFiles.certificates(databaseCa.get()))) : Optional.empty());
        changes.put(path.resolve(LOCK), "");
        changes.put(path.resolve(SecurityDirectory.AUTHORITY), PemFiles.format(shared.authority().root()));
        changes.putPublic(path.resolve(SecurityDirectory.ROOTS), PemFiles.format(shared.authority().root().chain()));
        changes.put(path.resolve(SecurityDirectory.PASSWORD), shared.adminPassword() + "\n");
        changes.put(path.resolve(CONFIGS), shared.configs().content());
        shared.databaseCa().ifPresent(pem -> changes.putPublic(path.resolve(Bundle.DATABASE_CA), pem));
        sql.ifPresent(text -> changes.put(path.resolve(SQL), text));
        Instant expiry = putBundles(members, members.brokers(), shared);
        changes.put(path.resolve(MEMBERS), members.text());
        changes.commit();
        members.weakness().ifPresent(notes::add);
        if (!database.isVerified() && !database.servers().stream().allMatch(server -> server.host().isLoopback())) {
            notes.add("The brokers do not verify PostgreSQL's certificate, and anyone who can read their connections to it can act as a broker. "
                    + "For production, create the cluster with --database-ca.");
        }
        return new ClusterSummary(path, members.brokers(), expiry, sql, notes);
    }

    private void requireEmpty() throws IOException {
        if (Files.exists(path.resolve(MEMBERS))) {
            throw new SetupException(path + " already has a cluster. Add a broker with cluster add, or name another directory.");
        }
        if (Files.isDirectory(path)) {
            try (Stream<Path> files = Files.list(path)) {
                if (files.findAny().isPresent()) {
                    throw new SetupException(path + " is not empty. Name a new directory, or delete this one if cluster create was interrupted.");
                }
            }
        }
    }

    /** The id is recorded before its bundle exists, so no two bundles share one. Adding a broker again keeps its id, which completes a killed run. */
    ClusterSummary add(List<String> brokers) throws GeneralSecurityException, IOException {
        try (FileChannel lock = lock()) {
            ClusterMembers before = readMembers();
            ClusterMembers members = before;
            List<ClusterBroker> added = new ArrayList<>();
            for (String broker : brokers) {
                Optional<ClusterBroker> known = before.find(broker);
                if (known.isPresent()) {
                    notes.add(known.get().address() + " is already broker " + known.get().id() + ". Its bundle was written again.");
                } else {
                    members = members.with(broker);
                }
                added.add(members.find(broker).orElseThrow());
            }
            Shared shared = readShared();
            changes.put(path.resolve(MEMBERS), members.text());
            Instant expiry = putBundles(members, added, shared);
            changes.commit();
            noteGrowth(before, members, shared.configs());
            return new ClusterSummary(path, added, expiry, Optional.empty(), notes);
        }
    }

    private void noteGrowth(ClusterMembers before, ClusterMembers members, SharedConfigs configs) {
        members.weakness().ifPresent(notes::add);
        if (members.brokers().size() >= ClusterMembers.REPLICAS && !configs.setsMinInSyncReplicas()) {
            notes.add("The cluster began with fewer than three brokers. Unless you have, raise the replication factor of its topics and set "
                    + "min.insync.replicas=2: see \"From one broker to three\" in the manual.");
        }
        if (members.hasIpv6Address() && !before.hasIpv6Address() && !configs.hasIpv6Database()) {
            notes.add("The other brokers use only IPv4. Set MILENA_WEB_ADDRESS=:: in their server.env and restart them, before you start this one.");
        }
    }

    ClusterSummary renew() throws GeneralSecurityException, IOException {
        try (FileChannel lock = lock()) {
            ClusterMembers members = readMembers();
            Instant expiry = putBundles(members, members.brokers(), readShared());
            changes.commit();
            notes.add(ONE_AT_A_TIME);
            return new ClusterSummary(path, members.brokers(), expiry, Optional.empty(), notes);
        }
    }

    /** The trusted CAs show the last step, and are written last. So repeating a step completes a killed run. */
    ClusterSummary rotate(RotationStep step) throws GeneralSecurityException, IOException {
        try (FileChannel lock = lock()) {
            ClusterMembers members = readMembers();
            Shared before = readShared();
            Optional<Authority> next = readAuthority(NEXT_AUTHORITY).filter(found -> !found.certificate().equals(before.authority().certificate()));
            Shared after = switch (step) {
                case TRUST -> trust(before, next);
                case ISSUE -> issue(before, next);
                case FINISH -> finish(before, next);
            };
            Instant expiry = putBundles(members, members.brokers(), after);
            changes.putPublic(path.resolve(SecurityDirectory.ROOTS), PemFiles.format(after.roots()));
            changes.commit();
            if (step != RotationStep.TRUST) {
                Files.deleteIfExists(path.resolve(NEXT_AUTHORITY));
            }
            return new ClusterSummary(path, members.brokers(), expiry, Optional.empty(), notes);
        }
    }

    private Shared trust(Shared before, Optional<Authority> pending) throws GeneralSecurityException, IOException {
        if (pending.isEmpty() && before.roots().size() > 1) {
            throw new SetupException("The previous rotation is not complete. Run its step finish first.");
        }
        Authority next = pending.isPresent() ? pending.get() : Authority.generate(now);
        changes.put(path.resolve(NEXT_AUTHORITY), PemFiles.format(next.root()));
        notes.add(ONE_AT_A_TIME + " Give all clients the new " + SecurityDirectory.ROOTS + ", which has both CAs. Then run the step issue.");
        return before.with(before.authority(), List.of(before.authority().certificate(), next.certificate()));
    }

    private Shared issue(Shared before, Optional<Authority> pending) throws GeneralSecurityException, IOException {
        requireRotation(before);
        Authority issuer = pending.orElse(before.authority());
        changes.put(path.resolve(SecurityDirectory.AUTHORITY), PemFiles.format(issuer.root()));
        notes.add(ONE_AT_A_TIME + " Then run the step finish.");
        return before.with(issuer, before.roots());
    }

    private static void requireRotation(Shared shared) {
        if (shared.roots().size() == 1) {
            throw new SetupException("No rotation is under way. Run the step trust first.");
        }
    }

    private Shared finish(Shared before, Optional<Authority> pending) {
        requireRotation(before);
        if (pending.isPresent()) {
            throw new SetupException("The brokers' certificates are still those of the old CA. Run the step issue first.");
        }
        notes.add(ONE_AT_A_TIME + " Then give all clients the new " + SecurityDirectory.ROOTS + ", which lacks the old CA.");
        return before.with(before.authority(), List.of(before.authority().certificate()));
    }

    private Optional<Authority> readAuthority(String name) {
        Path file = path.resolve(name);
        return Files.exists(file) ? Optional.of(new Authority(PemFiles.certifiedKey(file, file, null))) : Optional.empty();
    }

    /** Closing the channel releases the lock. */
    private FileChannel lock() throws IOException {
        if (!Files.exists(path.resolve(MEMBERS))) {
            throw new SetupException(path + " has no readable " + MEMBERS + ". Name the directory that cluster create has written.");
        }
        FileChannel channel = FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            channel.lock();
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private ClusterMembers readMembers() {
        return ClusterMembers.parse(new BrokerProperties(path.resolve(MEMBERS)));
    }

    private Shared readShared() {
        Path file = path.resolve(SecurityDirectory.AUTHORITY);
        Authority authority = new Authority(PemFiles.certifiedKey(file, file, null));
        List<X509Certificate> roots = Stream.concat(new SecurityDirectory(path).currentRoots().stream().filter(Authority::isGenerated),
                Stream.of(authority.certificate())).distinct().toList();
        String adminPassword = InputFiles.password(path.resolve(SecurityDirectory.PASSWORD));
        SecureSetup.requireValidPassword(adminPassword);
        SharedConfigs configs = SharedConfigs.read(path.resolve(CONFIGS));
        Optional<String> databaseCa = configs.needsDatabaseCa() ? Optional.of(InputFiles.text(path.resolve(Bundle.DATABASE_CA))) : Optional.empty();
        return new Shared(authority, roots, configs, adminPassword, databaseCa);
    }

    /** Adds the bundles of some brokers and the client configs for all. Returns when the new certificates expire. */
    private Instant putBundles(ClusterMembers members, List<ClusterBroker> brokers, Shared shared) throws GeneralSecurityException, IOException {
        boolean ipv6 = members.hasIpv6Address() || shared.configs().hasIpv6Database();
        Instant expiry = now;
        for (ClusterBroker broker : brokers) {
            Bundle bundle = new Bundle(new Bundle.Descriptor(members.cluster(), broker, members.cluster() + "-" + broker.id(), ipv6, now),
                    shared.configs().forBroker(broker, shared.adminPassword()),
                    shared.authority().issue(List.of(broker.host()), now, Duration.ofDays(SecurityDirectory.DEFAULT_DAYS)), shared.roots(),
                    shared.databaseCa());
            changes.put(path.resolve(broker.bundleName()), bundle.zip());
            expiry = bundle.key().chain().get(0).getNotAfter().toInstant();
        }
        if (brokers.stream().anyMatch(broker -> broker.host().isIpv6())) {
            notes.add("kcat and other clients of librdkafka may reject the certificate of a broker that is named by an IPv6 address. "
                    + "For them, name the brokers by host names.");
        }
        new ClientConfigs(members.bootstrapServers(), path.resolve(SecurityDirectory.ROOTS), shared.configs().passwordMechanism())
                .putAll(path, shared.adminPassword(), changes);
        return expiry;
    }
}
