package org.milena.broker.ejb;

import jakarta.persistence.EntityManager;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.StaleBrokerEpochException;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.MemberStore;
import org.milena.broker.cluster.SynchronousStandby;
import org.milena.broker.metadata.BrokerSecurity;
import org.milena.broker.metadata.MetadataImage.Address;
import org.milena.persistence.ClusterRepository;
import org.milena.persistence.ClusterState;
import org.milena.persistence.Controller;
import org.milena.persistence.Database;
import org.milena.persistence.MemberRepository;
import org.milena.persistence.RegisteredMember;

/**
 * Stores the broker registrations ({@link Member}s) and heartbeats of a cluster in the metadata database. Each start of a broker registers a new
 * incarnation, a number comparable to Kafka's broker epoch. A level is a {@linkplain ClusterView#level feature level}.
 *
 * <p>Every write except a heartbeat begins with {@code takeTurn(true)}, which waits for the lock on the {@link Controller} row, so the writes of all
 * brokers run one at a time. An H2 database is used by only one process. With H2 the heartbeats are therefore counted in memory, because each write
 * would grow the file.
 */
public final class DatabaseMemberStore implements MemberStore {

    private static final int SECRET_BYTES = 32;
    private static final Pattern BASE64_SECRET = Pattern.compile("[A-Za-z0-9+/]{43}=");
    /**
     * The listener name of a pseudo-address, whose host holds the broker's encoded {@link BrokerSecurity}. It is stored after the real addresses, and
     * no real listener can have this name. Release 0.2 reads it as an address and never uses it (docs/decisions/0030-pinned-keys-between-brokers.md).
     */
    private static final String SECURITY = "#security";

    private final Database database;
    private final Map<Integer, Long> localHeartbeats = new ConcurrentHashMap<>();

    public DatabaseMemberStore(Database database) {
        this.database = database;
    }

    @Override
    public boolean shared() {
        return database.isShared();
    }

    @Override
    public int allocateBrokerId() {
        return database.callDurably(entities -> {
            new ClusterRepository(entities).takeTurn(true);
            return new MemberRepository(entities).newId();
        });
    }

    @Override
    public void reserve(int broker) {
        database.callDurably(entities -> {
            new ClusterRepository(entities).takeTurn(true);
            new MemberRepository(entities).reserve(broker);
            return null;
        });
    }

    @Override
    public ClusterView view() {
        return view(database.read(DatabaseMemberStore::state));
    }

    private static ClusterState state(EntityManager entities) {
        Controller controller = new ClusterRepository(entities).controller();
        return new ClusterState(controller.getBroker(), controller.getEpoch(), controller.getChanges(),
                new ClusterRepository(entities).level(), new MemberRepository(entities).members(), OptionalLong.empty());
    }

    private ClusterView view(ClusterState state) {
        return new ClusterView(state.controller(), state.controllerEpoch(), state.changes(), state.level(),
                state.members().stream().map(this::member).toList(), state.timeMs());
    }

    private Member member(RegisteredMember row) {
        RegisteredMember.Details details = row.getDetails();
        List<Address> stored = details.addresses().stream().map(DatabaseMemberStore::address).toList();
        BrokerSecurity security = stored.stream().filter(address -> address.listener().equals(SECURITY)).findAny()
                .map(address -> BrokerSecurity.decode(address.host())).orElse(BrokerSecurity.NONE);
        return new Member(row.getId(), row.getIncarnation(), row.getBeats() + localHeartbeats.getOrDefault(row.getId(), 0L),
                Member.State.valueOf(details.state()),
                stored.stream().filter(address -> !address.listener().equals(SECURITY)).toList(), details.rack(), details.level(), security);
    }

    /** Parses {@code listener://host:port}. */
    private static Address address(String text) {
        int host = text.indexOf("://");
        int port = text.lastIndexOf(':');
        return new Address(text.substring(0, host), text.substring(host + 3, port), Integer.parseInt(text.substring(port + 1)));
    }

    @Override
    public void register(Member member) {
        List<Address> stored = new ArrayList<>(member.addresses());
        if (!stored.isEmpty() && member.security().hasKey()) {
            stored.add(new Address(SECURITY, member.security().encode(), 0));
        }
        List<String> addresses = stored.stream().map(a -> a.listener() + "://" + a.host() + ":" + a.port()).toList();
        database.callDurably(entities -> {
            Controller controller = new ClusterRepository(entities).takeTurn(true);
            view(state(entities)).ensureLevelSupported(member.level());
            MemberRepository members = new MemberRepository(entities);
            RegisteredMember previous = members.member(member.id());
            if (previous != null && previous.getIncarnation() > member.incarnation()) {
                throw new StaleBrokerEpochException("Broker " + member.id() + " has since registered with a newer "
                        + "incarnation: " + previous.getIncarnation());
            }
            if (controller.getBroker() == member.id() && (previous == null || previous.getIncarnation() != member.incarnation())) {
                controller.resign();
            }
            members.register(member.id(), member.incarnation(),
                    new RegisteredMember.Details(member.state().name(), addresses, member.rack(), member.level()));
            if (previous == null && shared() && members.members().size() > 1) {
                // With a second broker this is a cluster, so releases without cluster support must never start on this database again.
                members.refuseEarlierReleases();
            }
            return null;
        });
    }

    @Override
    public ClusterView heartbeat(int broker, long incarnation) {
        if (shared()) {
            // beat() counts the heartbeat and returns the cluster's state, or nothing if this incarnation is no longer registered.
            return view(database.beat(broker, incarnation).orElseThrow(() -> stale(broker, incarnation)));
        }
        ClusterState state = database.read(DatabaseMemberStore::state);
        if (state.members().stream().noneMatch(member -> member.getId() == broker && member.getIncarnation() == incarnation)) {
            throw stale(broker, incarnation);
        }
        localHeartbeats.merge(broker, 1L, Long::sum);
        return view(state);
    }

    private static StaleBrokerEpochException stale(int broker, long incarnation) {
        return new StaleBrokerEpochException("Incarnation " + incarnation + " of broker " + broker + " is no longer registered");
    }

    @Override
    public long takeControl(int broker, long incarnation, long expectedEpoch) {
        return database.callDurably(entities -> {
            Controller controller = new ClusterRepository(entities).takeTurn(true);
            if (!isRegistered(entities, broker, incarnation)) {
                throw stale(broker, incarnation);
            }
            if (controller.getEpoch() != expectedEpoch) {
                return 0L; // another broker has become the controller first
            }
            controller.appoint(broker);
            return controller.getEpoch();
        });
    }

    @Override
    public void raiseLevel(int level, Set<Long> deadIncarnations) {
        database.callDurably(entities -> {
            ClusterRepository cluster = new ClusterRepository(entities);
            cluster.takeTurn(true);
            MemberRepository members = new MemberRepository(entities);
            List<RegisteredMember> outdated = members.members().stream().filter(member -> member.getDetails().level() < level
                    && !member.getDetails().state().equals(Member.State.STOPPED.name())).toList();
            if (cluster.level() < level && outdated.stream().allMatch(member -> deadIncarnations.contains(member.getIncarnation()))) {
                outdated.forEach(members::remove);
                cluster.raiseLevel(level);
            }
            return null;
        });
    }

    @Override
    public boolean unregister(int broker, long incarnation) {
        return database.callDurably(entities -> {
            new ClusterRepository(entities).takeTurn(true);
            MemberRepository members = new MemberRepository(entities);
            if (!isRegistered(entities, broker, incarnation) || members.hasReplicas(broker)) {
                return false;
            }
            members.reserve(broker);
            members.remove(members.member(broker));
            return true;
        });
    }

    private static boolean isRegistered(EntityManager entities, int broker, long incarnation) {
        RegisteredMember member = new MemberRepository(entities).member(broker);
        return member != null && member.getIncarnation() == incarnation;
    }

    @Override
    public void resign(int broker, long incarnation) {
        database.callDurably(entities -> {
            Controller controller = new ClusterRepository(entities).takeTurn(true);
            if (controller.getBroker() == broker && isRegistered(entities, broker, incarnation)) {
                controller.resign();
            }
            return null;
        });
    }

    @Override
    public void confirmWritable() {
        if (shared()) {
            database.confirmCommit();
        }
    }

    @Override
    public SynchronousStandby standby() {
        Optional<Boolean> isPresent = shared() ? database.hasSynchronousStandby() : Optional.empty();
        return isPresent.map(present -> present ? SynchronousStandby.PRESENT : SynchronousStandby.MISSING).orElse(SynchronousStandby.UNKNOWN);
    }

    @Override
    public byte[] secret() {
        return secrets().get(0);
    }

    @Override
    public List<byte[]> secrets() {
        String stored = database.callDurably(entities -> {
            Controller controller = new ClusterRepository(entities).takeTurn(true);
            if (controller.getSecret() == null) {
                byte[] secret = new byte[SECRET_BYTES];
                new SecureRandom().nextBytes(secret);
                controller.setSecret(Base64.getEncoder().encodeToString(secret));
            }
            return controller.getSecret();
        });
        return Stream.of(stored.split(",", -1)).map(DatabaseMemberStore::decodeSecret).toList();
    }

    private static byte[] decodeSecret(String text) {
        if (!BASE64_SECRET.matcher(text).matches()) {
            throw new ConfigException("The column milena_controller.secret of the metadata database is invalid. It must hold one secret, or two "
                    + "separated by a comma, each of " + SECRET_BYTES + " random bytes in Base64");
        }
        return Base64.getDecoder().decode(text);
    }
}
