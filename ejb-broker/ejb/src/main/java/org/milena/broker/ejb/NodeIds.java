package org.milena.broker.ejb;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.MemberStore;
import org.milena.broker.cluster.Membership;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.metadata.MetadataStore.Snapshot;
import org.milena.common.config.PropertiesFiles;

/**
 * Which broker of the cluster this server is. Without a {@code node.id} it takes the next free one at its first start, and keeps it in its
 * data directory; so copies of one installation become different brokers. A server that is alone is broker 1, as ever.
 *
 * <p>Call {@link #choose} before the logs are opened, and {@link #refuseTwin} before the broker registers. Neither changes anything when it
 * refuses.
 */
final class NodeIds {

    private static final System.Logger LOG = System.getLogger(NodeIds.class.getName());

    /** Of a broker that shares its database with nobody. */
    static final int ALONE = 1;

    /** Kafka's name and format, in which each log directory says the same of itself. */
    private static final String FILE = "meta.properties";

    /** A member that lives has beaten three times by then. */
    private static final int LOOKS = 15;
    static final int PAUSE_MS = 100;

    /** What a directory says of itself. */
    private record Identity(Path file, Optional<String> clusterId, OptionalInt nodeId) {
    }

    private final MetadataStore metadata;
    private final MemberStore members;
    private final String database;
    private final Path dataDirectory;
    private final List<Path> logDirectories;

    /** @param database as messages name it */
    NodeIds(MetadataStore metadata, MemberStore members, String database, Path dataDirectory, List<Path> logDirectories) {
        this.metadata = metadata;
        this.members = members;
        this.database = database;
        this.dataDirectory = dataDirectory;
        this.logDirectories = logDirectories;
    }

    /**
     * @param configured {@code node.id}, if it is set
     * @throws ConfigException this server can't be a broker of the database's cluster; the message says what to do
     * @throws org.apache.kafka.common.errors.UnsupportedVersionException its release is too old for that; likewise
     */
    int choose(OptionalInt configured) {
        List<Identity> found = identities();
        OptionalInt kept = found.stream().map(Identity::nodeId).filter(OptionalInt::isPresent).findFirst().orElse(OptionalInt.empty());
        OptionalInt known = configured.isPresent() ? configured : kept;
        if (!members.shared()) {
            return known.orElse(ALONE);
        }
        members.view().admit(Membership.LEVEL);
        Optional<Identity> named = found.stream().filter(identity -> identity.clusterId().isPresent()).findFirst();
        String clusterId = metadata.clusterId(named.flatMap(Identity::clusterId).orElse(null));
        named.filter(identity -> !identity.clusterId().get().equals(clusterId)).ifPresent(identity -> {
            throw new ConfigException("This broker has data of cluster " + identity.clusterId().get() + " (see " + identity.file()
                    + "), but the metadata database (" + database + ") belongs to cluster " + clusterId + ". Set milena.datasource.url to the "
                    + "database of the broker's own cluster. To join the other cluster without the data, move " + directories() + " away. To keep "
                    + "the topics, first run the broker with its own database and copy them with MirrorMaker or another Kafka client: see "
                    + "docs/operate/upgrading.md");
        });
        refuseBesideEarlierRelease(known);
        if (known.isPresent()) {
            members.reserve(known.getAsInt());
            return known.getAsInt();
        }
        int next = members.newBroker();
        keep(clusterId, next);
        LOG.log(System.Logger.Level.INFO,
                "This server was assigned broker id {0} in cluster {1}, which is stored in {2}. If it had another id and has lost its data, stop it, "
                        + "remove that file and set node.id", String.valueOf(next), clusterId, dataDirectory.resolve(FILE));
        return next;
    }

    private String directories() {
        return Stream.concat(logDirectories.stream(), Stream.of(dataDirectory.resolve(FILE))).map(Path::toString)
                .collect(Collectors.joining(" and "));
    }

    /** It does not register, and leads every partition that it finds. */
    private void refuseBesideEarlierRelease(OptionalInt id) {
        if (!members.view().members().isEmpty()) {
            return;
        }
        TreeSet<Integer> others = replicas(metadata.load());
        id.ifPresent(others::remove);
        if (!others.isEmpty()) {
            throw new ConfigException("The metadata database (" + database + ") belongs to broker " + numbers(others) + ", which has not been "
                    + "started with this release yet. Upgrade and start that broker first, because an earlier release cannot share its database. "
                    + "If this is that broker, set node.id");
        }
    }

    private static TreeSet<Integer> replicas(Snapshot stored) {
        return stored.topics().stream().flatMap(topic -> topic.partitions().stream()).flatMap(partition -> partition.replicas().stream())
            .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String numbers(TreeSet<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /**
     * Watches for a moment whether another server that runs has the id. One that was stopped is not waited for.
     *
     * @param pause waits {@link #PAUSE_MS}
     * @throws ConfigException it has; the message says what to do
     */
    void refuseTwin(int id, Runnable pause) {
        Optional<Member> before = registered(id);
        for (int look = 0; look < LOOKS && before.isPresent() && before.get().state() != Member.State.STOPPED; look++) {
            pause.run();
            Optional<Member> now = registered(id);
            if (now.isPresent() && now.get().beats() != before.get().beats()) {
                throw new ConfigException("Another running server is already broker " + id + " of this cluster" + now.get().addresses().stream()
                        .findFirst()
                    .map(address -> ", at " + address.host() + ":" + address.port()).orElse("") + ". Set another node.id for this server, or remove "
                            + "the key. If its data directory is a copy of the other server's, move " + directories() + " away first");
            }
        }
    }

    private Optional<Member> registered(int id) {
        ClusterView view = members.view();
        return view.members().stream().filter(member -> member.id() == id).findFirst();
    }

    /**
     * For a database that can't be shared, once it is read: a second broker would find partitions there that it can't lead.
     *
     * @throws ConfigException it is another broker's; the message says what to do
     */
    void refuseSecond(int id, Snapshot stored) {
        TreeSet<Integer> owners = replicas(stored);
        if (!members.shared() && !owners.isEmpty() && !owners.contains(id)) {
            throw new ConfigException("The metadata database (" + database + ") belongs to broker " + numbers(owners) + ", but this server is broker "
                    + id + ". Only a PostgreSQL database can be shared. Set milena.datasource.url to one PostgreSQL database on both, or to a "
                    + "separate database for this server");
        }
    }

    /** Log directories first: their files belong to the id. */
    private List<Identity> identities() {
        List<Identity> found = new ArrayList<>();
        for (Path directory : Stream.concat(logDirectories.stream(), Stream.of(dataDirectory)).toList()) {
            Path file = directory.resolve(FILE);
            if (Files.exists(file)) {
                try {
                    Properties values = PropertiesFiles.parse(Files.readAllBytes(file));
                    String id = values.getProperty("node.id", values.getProperty("broker.id"));
                    found.add(new Identity(file, Optional.ofNullable(values.getProperty("cluster.id")),
                        id == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(id.trim()))));
                } catch (IOException | IllegalArgumentException e) {
                    // A disk that fails takes one log directory offline, and not the broker: the others say the same.
                    LOG.log(System.Logger.Level.WARNING, "The cluster id and broker id cannot be read from {0}, so the file is ignored: {1}. "
                            + "Check the file and its disk", file, e);
                }
            }
        }
        return found;
    }

    private void keep(String clusterId, int id) {
        Path file = dataDirectory.resolve(FILE);
        Path next = dataDirectory.resolve(FILE + ".tmp");
        try {
            Files.writeString(next, "version=1\ncluster.id=" + clusterId + "\nnode.id=" + id + "\n", StandardCharsets.UTF_8);
            try (FileChannel written = FileChannel.open(next, StandardOpenOption.WRITE)) {
                written.force(true);
            }
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new ConfigException("This server was assigned broker id " + id + ", but cannot store it in " + file + ": " + e
                    + ". Make the directory writable, or set node.id");
        }
    }
}
