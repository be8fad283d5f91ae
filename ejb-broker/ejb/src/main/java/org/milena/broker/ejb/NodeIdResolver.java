package org.milena.broker.ejb;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.milena.broker.backup.restore.RestoreImport;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.MemberStore;
import org.milena.broker.cluster.Membership;
import org.milena.broker.log.Disk;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.metadata.MetadataStore.Snapshot;
import org.milena.common.config.PropertiesFiles;

/**
 * Determines this server's broker id. Without a configured {@code node.id}, the server takes the next free id at its first start and stores it in its
 * data directory, so copies of one installation become different brokers. A standalone server is broker 1 by default.
 *
 * <p>Call {@link #choose} before the logs are opened, and {@link #rejectDuplicateId} before the broker registers. Neither changes anything when it
 * rejects the server.
 */
final class NodeIdResolver {

    private static final System.Logger LOG = System.getLogger(NodeIdResolver.class.getName());

    /** The default id of a broker whose metadata database is not shared. */
    static final int STANDALONE_ID = 1;

    /** The file that stores the cluster id and the broker id. It has the same name and format as in a Kafka log directory. */
    private static final String META_PROPERTIES = "meta.properties";

    /** How many times {@link #rejectDuplicateId} checks for a heartbeat. A live broker sends three heartbeats during these checks. */
    private static final int HEARTBEAT_CHECKS = 15;
    /** The time between two heartbeat checks. */
    static final int CHECK_INTERVAL_MS = 100;

    /** The ids in one directory's {@code meta.properties}. */
    private record Identity(Path file, Optional<String> clusterId, OptionalInt nodeId) {
    }

    private final MetadataStore metadata;
    private final MemberStore members;
    private final String databaseName;
    private final Disk disk;
    private final Path dataDirectory;
    private final List<Path> logDirectories;

    /** @param database the name of the metadata database, for use in messages */
    NodeIdResolver(MetadataStore metadata, MemberStore members, String database, Disk disk, Path dataDirectory, List<Path> logDirectories) {
        this.metadata = metadata;
        this.members = members;
        this.databaseName = database;
        this.disk = disk;
        this.dataDirectory = dataDirectory;
        this.logDirectories = logDirectories;
    }

    /**
     * Returns the configured id, or else the stored one, or else a newly allocated one ({@link #STANDALONE_ID} if the database is not shared).
     *
     * @param configured {@code node.id}, if it is set
     * @throws ConfigException if this server cannot join the database's cluster; the message states the remedy
     * @throws org.apache.kafka.common.errors.UnsupportedVersionException if this server's release is too old for the cluster
     */
    int choose(OptionalInt configured) {
        List<Identity> found = identities(logDirectories, dataDirectory);
        OptionalInt knownId = configured.isPresent() ? configured : firstId(found);
        if (!members.shared()) {
            return knownId.orElse(STANDALONE_ID);
        }
        // Membership.LEVEL is the feature level of this release. It must not be below the feature level of the cluster.
        members.view().ensureLevelSupported(Membership.LEVEL);
        Optional<Identity> withClusterId = found.stream().filter(identity -> identity.clusterId().isPresent()).findFirst();
        // A database that has no cluster id yet adopts the one found on disk.
        String clusterId = metadata.clusterId(withClusterId.flatMap(Identity::clusterId).orElse(null));
        withClusterId.filter(identity -> !identity.clusterId().get().equals(clusterId)).ifPresent(identity -> {
            throw new ConfigException("This broker has data of cluster " + identity.clusterId().get() + " (see " + identity.file()
                    + "), but the metadata database (" + databaseName + ") belongs to cluster " + clusterId + ". Set milena.datasource.url to the "
                    + "database of the broker's own cluster. To join the other cluster without the data, move " + pathsToMoveAway()
                    + " away. To keep "
                    + "the topics, first run the broker with its own database and copy them with MirrorMaker or another Kafka client: see "
                    + "docs/operate/upgrading.md");
        });
        rejectIfOwnedByOldRelease(knownId);
        if (knownId.isPresent()) {
            members.reserve(knownId.getAsInt());
            return knownId.getAsInt();
        }
        int newId = members.allocateBrokerId();
        storeId(clusterId, newId);
        LOG.log(System.Logger.Level.INFO,
                "This server was assigned broker id {0} in cluster {1}, which is stored in {2}. If it had another id and has lost its data, stop it, "
                        + "remove that file and set node.id", String.valueOf(newId), clusterId, dataDirectory.resolve(META_PROPERTIES));
        return newId;
    }

    /** Returns the id under which a broker has used these directories. */
    static OptionalInt storedId(List<Path> logDirectories, Path dataDirectory) {
        return firstId(identities(logDirectories, dataDirectory));
    }

    private static OptionalInt firstId(List<Identity> found) {
        return found.stream().map(Identity::nodeId).filter(OptionalInt::isPresent).findFirst().orElse(OptionalInt.empty());
    }

    /** Lists the log directories and the id file, for messages that tell an operator to move them away. */
    private String pathsToMoveAway() {
        return Stream.concat(logDirectories.stream(), Stream.of(dataDirectory.resolve(META_PROPERTIES))).map(Path::toString)
                .collect(Collectors.joining(" and "));
    }

    /**
     * Rejects a database in which no broker is registered but other brokers have replicas. Such a database belongs to a broker of a release without
     * cluster support. That broker does not register, and would lead every partition that it finds. A restored cluster's database also has
     * replicas before it has brokers.
     */
    private void rejectIfOwnedByOldRelease(OptionalInt id) {
        if (!members.view().members().isEmpty()) {
            return;
        }
        TreeSet<Integer> others = brokersWithReplicas(metadata.load());
        id.ifPresent(others::remove);
        if (!others.isEmpty() && !RestoreImport.hasBegun(metadata)) {
            throw new ConfigException("The metadata database (" + databaseName + ") belongs to broker " + joinIds(others) + ", which has not been "
                    + "started with this release yet. Upgrade and start that broker first, because an earlier release cannot share its database. "
                    + "If this is that broker, set node.id");
        }
    }

    /** Returns the ids of all brokers that have a replica. */
    private static TreeSet<Integer> brokersWithReplicas(Snapshot stored) {
        return stored.topics().stream().flatMap(topic -> topic.partitions().stream()).flatMap(partition -> partition.replicas().stream())
            .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String joinIds(TreeSet<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /**
     * Checks whether another running server has this id, by briefly watching the id's heartbeats. Returns at once if that broker has stopped.
     *
     * @param pause sleeps for {@link #CHECK_INTERVAL_MS}
     * @throws ConfigException if another server has the id; the message states the remedy
     */
    void rejectDuplicateId(int id, Runnable pause) {
        Optional<Member> before = registered(id);
        for (int attempt = 0; attempt < HEARTBEAT_CHECKS && before.isPresent() && before.get().state() != Member.State.STOPPED; attempt++) {
            pause.run();
            Optional<Member> current = registered(id);
            if (current.isPresent() && current.get().heartbeats() != before.get().heartbeats()) {
                throw new ConfigException("Another running server is already broker " + id + " of this cluster" + current.get().addresses().stream()
                        .findFirst()
                    .map(address -> ", at " + address.host() + ":" + address.port()).orElse("") + ". Set another node.id for this server, or remove "
                            + "the key. If its data directory is a copy of the other server's, move " + pathsToMoveAway() + " away first");
            }
        }
    }

    private Optional<Member> registered(int id) {
        ClusterView view = members.view();
        return view.members().stream().filter(member -> member.id() == id).findFirst();
    }

    /**
     * Checks that the metadata database belongs to this broker, unless it is a database that brokers can share. A second broker on an unshared
     * database would find partitions there that it cannot lead.
     *
     * @param stored the content of the database
     * @throws ConfigException if the database belongs to another broker; the message states the remedy
     */
    void rejectSecondBroker(int id, Snapshot stored) {
        TreeSet<Integer> owners = brokersWithReplicas(stored);
        if (!members.shared() && !owners.isEmpty() && !owners.contains(id)) {
            throw new ConfigException("The metadata database (" + databaseName + ") belongs to broker " + joinIds(owners)
                    + ", but this server is broker "
                    + id + ". Only a PostgreSQL database can be shared. Set milena.datasource.url to one PostgreSQL database on both, or to a "
                    + "separate database for this server");
        }
    }

    /** Reads each {@code meta.properties}. The log directories come first, because the id under which the logs were written takes precedence. */
    private static List<Identity> identities(List<Path> logDirectories, Path dataDirectory) {
        List<Identity> found = new ArrayList<>();
        for (Path directory : Stream.concat(logDirectories.stream(), Stream.of(dataDirectory)).toList()) {
            Path file = directory.resolve(META_PROPERTIES);
            if (Files.exists(file)) {
                try {
                    Properties values = PropertiesFiles.parse(Files.readAllBytes(file));
                    String id = values.getProperty("node.id", values.getProperty("broker.id"));
                    found.add(new Identity(file, Optional.ofNullable(values.getProperty("cluster.id")),
                        id == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(id.trim()))));
                } catch (IOException | IllegalArgumentException e) {
                    // A failed disk takes one log directory offline, not the broker. The other directories hold the same ids.
                    LOG.log(System.Logger.Level.WARNING, "The cluster id and broker id cannot be read from {0}, so the file is ignored: {1}. "
                            + "Check the file and its disk", file, e);
                }
            }
        }
        return found;
    }

    private void storeId(String clusterId, int id) {
        Path file = dataDirectory.resolve(META_PROPERTIES);
        try {
            disk.replace(file, ("version=1\ncluster.id=" + clusterId + "\nnode.id=" + id + "\n").getBytes(StandardCharsets.UTF_8), true);
        } catch (IOException e) {
            throw new ConfigException("This server was assigned broker id " + id + ", but cannot store it in " + file + ": " + e
                    + ". Make the directory writable, or set node.id");
        }
    }
}
