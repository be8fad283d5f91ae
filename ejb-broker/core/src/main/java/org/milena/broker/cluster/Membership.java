package org.milena.broker.cluster;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.StaleBrokerEpochException;
import org.milena.broker.time.BrokerClock;

/**
 * This broker's membership in the cluster. It writes heartbeats to the metadata store, determines which other brokers are alive, and claims the
 * controller role when no live broker has it. A {@link Member} is the registration of one <em>incarnation</em>, which is one start of a broker.
 *
 * <p>A broker is considered dead when its heartbeat count has not advanced for the session timeout, or when its port refuses connections,
 * which happens when its process has ended. Wrongly considering a broker dead causes leader elections, but never loses a record.
 *
 * <p>Threading: {@link #heartbeat} blocks on the metadata store and must be called by one thread. Any thread may call {@link #onConnectionRefused}.
 */
public final class Membership {

    /**
     * The feature level of this build, which covers what it sends to other brokers and what it writes to the metadata store and the logs. It is the
     * level of the latest {@link Feature}.
     */
    public static final int LEVEL = Feature.latestLevel();

    public static final long HEARTBEAT_INTERVAL_MS = 500;

    /** The default and the minimum of {@code milena.broker.session.timeout.ms}. No broker is considered dead sooner for missing heartbeats. */
    public static final long MIN_SESSION_TIMEOUT_MS = 3_000;

    /**
     * The set of running brokers must be unchanged for this long before the level is raised. Otherwise an older broker that only seemed dead
     * could not rejoin.
     */
    static final long LEVEL_RAISE_DELAY_MS = 30_000;

    private static final System.Logger LOG = System.getLogger(Membership.class.getName());

    /** Reacts to the results of this broker's heartbeats. All methods are called by {@link #heartbeat}. */
    @FunctionalInterface
    public interface Listener {

        /**
         * Called after each successful heartbeat.
         *
         * @param live               the brokers that can lead and follow, by id
         * @param ownControllerEpoch the controller epoch if this broker is the controller; otherwise 0
         */
        void onHeartbeat(ClusterView view, Map<Integer, Member> live, long ownControllerEpoch);

        /**
         * Returns the last controller epoch in which this broker has given up the controller role; 0 if none. This broker no longer acts as the
         * controller in that epoch, but may claim a new one.
         */
        default long resignedControllerEpoch() {
            return 0;
        }

        /**
         * Whether this broker must replace a live controller. That is the case if the metadata store has lost changes that this broker knows, and
         * the current controller has not restored them.
         */
        default boolean mustTakeOver() {
            return false;
        }

        /**
         * Called when the metadata store has lost this broker's registration, before the broker registers again. The listener must ensure that the
         * store does not issue this broker's incarnation number a second time.
         */
        default void onRegistrationLost() {
        }

        /**
         * Called when this process turns out to have been restored from a snapshot of its virtual machine. Its logs then lack records that it had
         * acknowledged.
         */
        default void onProcessRolledBack() {
        }

        /** Sends a ping to another broker. The future completes normally when that broker has responded. */
        default CompletableFuture<?> ping(int broker) {
            return CompletableFuture.completedFuture(null);
        }
    }

    /**
     * A registered broker, as of this broker's last heartbeat.
     *
     * @param isAlive whether the broker is running and reaches the metadata store
     */
    public record MemberStatus(Member member, boolean isAlive) {
    }

    /** What this broker has observed of one registered broker's liveness. */
    private static final class MemberTracker {
        private long incarnation = -1;
        private long heartbeats = -1;
        private long silentNanos;
        private boolean connectionRefused;

        /** Returns whether the broker has sent a heartbeat or restarted since the previous call. */
        private boolean update(Member member) {
            boolean hasAdvanced = incarnation != member.incarnation() || this.heartbeats != member.heartbeats();
            incarnation = member.incarnation();
            this.heartbeats = member.heartbeats();
            return hasAdvanced;
        }
    }

    private final MemberStore store;
    private final int self;
    private final long incarnation;
    private final long sessionTimeoutNanos;
    private final BrokerClock clock;
    private final Listener listener;
    private final Reachability reachability;
    private final Map<Integer, MemberTracker> trackers = new HashMap<>();
    /** The brokers whose port has refused a connection since the last heartbeat. */
    private final Set<Integer> refusedBrokers = ConcurrentHashMap.newKeySet();
    /** The brokers that this broker has unregistered. Each stays here until a later heartbeat has read the store. */
    private final Set<Integer> unregistered = ConcurrentHashMap.newKeySet();
    /** Null before {@link #register}. */
    private volatile Member ownRegistration;
    private final Set<Long> deadIncarnations = new HashSet<>();
    private volatile List<MemberStatus> statuses = List.of();
    private Set<Long> runningIncarnations = Set.of();
    private long runningUnchangedSinceNanos;
    private long lastCheckNanos;
    /** The controller epoch while this broker is the controller; otherwise 0. */
    private long controllerEpoch;
    /** Detects a rollback of this process: the store has then counted more heartbeats than this process has sent. */
    private final HeartbeatCount sentHeartbeats = new HeartbeatCount();

    /** @param sessionTimeoutMs a broker whose heartbeat count has not advanced for this long hangs, or cannot reach the database */
    public Membership(MemberStore store, int self, long incarnation, long sessionTimeoutMs, BrokerClock clock, Listener listener) {
        this.store = store;
        this.self = self;
        this.incarnation = incarnation;
        this.sessionTimeoutNanos = TimeUnit.MILLISECONDS.toNanos(sessionTimeoutMs);
        this.clock = clock;
        this.listener = listener;
        this.reachability = new Reachability(sessionTimeoutMs, clock, listener::ping);
        this.lastCheckNanos = clock.nanoTime();
    }

    /** Registers this incarnation of the broker, or updates its registration. */
    public synchronized void register(Member member) {
        sentHeartbeats.attempt();
        store.register(member);
        ownRegistration = member;
    }

    private ClusterView heartbeatOrRegister() {
        try {
            return store.heartbeat(self, incarnation);
        } catch (StaleBrokerEpochException e) {
            ClusterView view = store.view();
            boolean isReplaced = view.members().stream().anyMatch(member -> member.id() == self && member.incarnation() >= incarnation);
            // If the cluster's level is higher, this broker was unregistered because its release is too old.
            if (isReplaced || ownRegistration == null || view.level() > ownRegistration.level()) {
                throw e;
            }
            LOG.log(Level.WARNING, "This broker is no longer registered and registers again. The metadata database was restored to a state before "
                    + "the broker's start, or the broker was unregistered while it was unresponsive");
            listener.onRegistrationLost();
            store.register(ownRegistration);
            return store.heartbeat(self, incarnation);
        }
    }

    /**
     * Sends one heartbeat, updates the set of live brokers, claims the controller role if necessary, and notifies the listener.
     *
     * @throws StaleBrokerEpochException if this incarnation must stop, for example because another one has registered with its id
     * @throws RuntimeException if the metadata store cannot be reached; the broker continues whatever does not need the store
     */
    public void heartbeat() {
        Set<Integer> unregisteredBefore = Set.copyOf(unregistered);
        sentHeartbeats.attempt();
        ClusterView view = heartbeatOrRegister();
        clock.onHeartbeat(view.storeTimeMs());
        // Leave the cluster if the store has counted more heartbeats for this broker than this process can have sent.
        view.members().stream().filter(member -> member.id() == self && !sentHeartbeats.explains(member.heartbeats()))
                .forEach(this::leaveAfterRollback);
        Map<Integer, Member> live = findLiveMembers(view);
        unregistered.removeAll(unregisteredBefore);
        // This broker is no longer the controller if the store names another broker or epoch, or if the broker has given up the role.
        if (controllerEpoch != view.controllerEpoch() || view.controller() != self || controllerEpoch == listener.resignedControllerEpoch()) {
            controllerEpoch = 0;
        }
        if (controllerEpoch == 0 && live.containsKey(self) && (view.controller() == self || !live.containsKey(view.controller())
                || listener.mustTakeOver())) {
            controllerEpoch = store.takeControl(self, incarnation, view.controllerEpoch());
            if (controllerEpoch > 0) {
                view = new ClusterView(self, controllerEpoch, view.changeNumber(), view.level(), view.members());
            }
        }
        listener.onHeartbeat(view, live, controllerEpoch);
        if (controllerEpoch > 0) {
            raiseLevel(view);
        }
        List<Integer> others = live.keySet().stream().filter(id -> id != self).toList();
        updateFencing(reachability.isCutOff(others), view, others);
    }

    /** Registers this broker as STOPPED and throws, because its process was restored from a snapshot or cloned. */
    private void leaveAfterRollback(Member own) {
        listener.onProcessRolledBack();
        register(new Member(self, incarnation, 0, Member.State.STOPPED, List.of(), own.rack(), own.level()));
        throw new RolledBackException("Broker " + self + " has left the cluster: the metadata database has heartbeats that this process did "
                + "not send, so its virtual machine was restored from a snapshot or cloned. Restart it, and its replicas catch up");
    }

    /**
     * Registers this broker as STARTING while it is cut off from the other brokers, so that they take over its partitions and the controller role as
     * if it were dead. Registers it as ACTIVE again when it is no longer cut off.
     */
    private synchronized void updateFencing(boolean isCutOff, ClusterView view, List<Integer> others) {
        Member own = ownRegistration;
        Member.State state = isCutOff ? Member.State.STARTING : Member.State.ACTIVE;
        if (own == null || own.state() != Member.State.ACTIVE
                || view.members().stream().anyMatch(member -> member.id() == self && (member.state() == state || member.addresses().isEmpty()))) {
            return;
        }
        store.register(new Member(self, incarnation, 0, state, own.addresses(), own.rack(), own.level(), own.security()));
        if (isCutOff) {
            LOG.log(Level.WARNING, "This broker is fenced: it reaches the metadata database, but none of the brokers {0}. "
                    + "They take over its partitions until one of them responds. Check the network between the brokers, and their "
                    + "advertised.listeners", others);
        } else {
            LOG.log(Level.INFO, "This broker has rejoined the cluster");
        }
    }

    /** Raises the cluster's feature level to the highest one that all running brokers support, once the set of running brokers is stable. */
    private void raiseLevel(ClusterView view) {
        List<Member> running = view.members().stream()
                .filter(member -> member.state() != Member.State.STOPPED && !deadIncarnations.contains(member.incarnation())).toList();
        Set<Long> incarnations = running.stream().map(Member::incarnation).collect(Collectors.toSet());
        if (!incarnations.equals(runningIncarnations)) {
            runningIncarnations = incarnations;
            runningUnchangedSinceNanos = clock.nanoTime();
        }
        int commonLevel = running.stream().mapToInt(Member::level).min().orElse(view.level());
        if (commonLevel > view.level() && clock.nanoTime() - runningUnchangedSinceNanos >= TimeUnit.MILLISECONDS.toNanos(LEVEL_RAISE_DELAY_MS)) {
            store.raiseLevel(commonLevel, deadIncarnations);
            if (store.view().level() >= commonLevel) { // An older broker may have registered since the heartbeat.
                LOG.log(Level.INFO, "The cluster now uses feature level {0}, which all brokers support. Brokers of an earlier release can no longer "
                        + "join", String.valueOf(commonLevel));
            }
        }
    }

    private Map<Integer, Member> findLiveMembers(ClusterView view) {
        long now = clock.nanoTime();
        // A long gap between two checks counts as two intervals at most: the other brokers may have been unable to reach the database as well.
        long elapsedNanos = Math.min(now - lastCheckNanos, TimeUnit.MILLISECONDS.toNanos(2 * HEARTBEAT_INTERVAL_MS));
        lastCheckNanos = now;
        Map<Integer, Member> live = new TreeMap<>();
        deadIncarnations.clear();
        for (Member member : view.members()) {
            MemberTracker tracker = trackers.computeIfAbsent(member.id(), id -> new MemberTracker());
            boolean hasAdvanced = tracker.update(member);
            tracker.silentNanos = hasAdvanced ? 0 : tracker.silentNanos + elapsedNanos;
            // A new refusal counts even if the heartbeat count has advanced, because that heartbeat may have been sent before the refusal.
            tracker.connectionRefused = refusedBrokers.remove(member.id()) || tracker.connectionRefused && !hasAdvanced;
            boolean isAlive = member.id() == self || (!tracker.connectionRefused && tracker.silentNanos <= sessionTimeoutNanos);
            if (!isAlive) {
                deadIncarnations.add(member.incarnation());
            } else if (member.state() == Member.State.ACTIVE) {
                live.put(member.id(), member);
            }
        }
        statuses = view.members().stream()
                .map(member -> new MemberStatus(member, member.state() != Member.State.STOPPED && !deadIncarnations.contains(member.incarnation())))
                .toList();
        return live;
    }

    /** All registered brokers, including offline ones, sorted by id. */
    public List<MemberStatus> members() {
        Set<Integer> hidden = Set.copyOf(unregistered); // Read first: a heartbeat updates the statuses before it removes ids from this set.
        return statuses.stream().filter(status -> !hidden.contains(status.member().id())).toList();
    }

    /**
     * Called after this broker has unregistered another one. {@link #members} omits that broker at once, even if a concurrent heartbeat has just read
     * its registration.
     */
    public void onUnregistered(int broker) {
        unregistered.add(broker);
    }

    /** Called when a broker's port has refused a connection. That broker is considered dead until its heartbeat count advances again. */
    public void onConnectionRefused(int broker) {
        refusedBrokers.add(broker);
    }
}
