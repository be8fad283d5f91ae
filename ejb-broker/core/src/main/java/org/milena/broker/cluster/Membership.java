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
 * Says in the metadata store that this broker lives, sees who else does, and takes the controller's part when nobody has it. A member is taken for
 * dead when its beats stand still, or when its port refuses connections, as that of a process does that is gone. To be wrong about it costs a change
 * of leaders, never a record.
 *
 * <p>Threading: {@link #beat} blocks on the metadata store and is called by one thread; {@link #refused} by any.
 */
public final class Membership {

    /**
     * Of this build: what it says to other brokers and keeps in the metadata store and the logs. It grows when an older build could not follow. What
     * is new in a level begins when {@link ClusterView#level} has reached it. Level 1 is release 0.2; level 2 stores all of Kafka's
     * topic configs; level 3 has {@link SecurityLevel security}; level 4 has {@link FeatureLevel share groups and the schema registry}, and
     * is release 0.3; level 5 has {@link LevelGate#RELEASE_0_4 what that release would misread}.
     */
    public static final int LEVEL = 5;

    /** From one {@link #beat} to the next. */
    public static final long INTERVAL_MS = 500;

    /** Beats that stand still for so long say that a member hangs, or is cut off from the database. */
    public static final long SESSION_MS = 3_000;

    /** For so long nobody has come or gone before all rely on a higher level: one who only seemed to be gone could not come back. */
    static final long SETTLED_MS = 30_000;

    private static final System.Logger LOG = System.getLogger(Membership.class.getName());

    /** What this broker does with what it sees. Called by {@link #beat}. */
    @FunctionalInterface
    public interface Part {

        /**
         * @param living   members that can lead and follow, by id
         * @param decideAs the controller's epoch while this broker is it; else 0
         */
        void play(ClusterView view, Map<Integer, Member> living, long decideAs);

        /** The controller's epoch that this broker has given up: it may begin another. */
        default long endedEpoch() {
            return 0;
        }

        /** Whether this broker has to decide though another does: it knows what the metadata store has forgotten, and the other has not put back. */
        default boolean takesOver() {
            return false;
        }

        /** The metadata store has forgotten this start of the broker; no later one may have its number. */
        default void startForgotten() {
        }

        /** The running process was restored from a snapshot of its virtual machine: its logs lack records that it had acknowledged. */
        default void rolledBack() {
        }

        /** Completes normally when the other broker has answered. */
        default CompletableFuture<?> ping(int broker) {
            return CompletableFuture.completedFuture(null);
        }
    }

    /**
     * A registered broker, as of the last beat.
     *
     * @param beats its process runs and reaches the metadata store
     */
    public record Seen(Member member, boolean beats) {
    }

    private static final class Watched {
        private long incarnation = -1;
        private long beats = -1;
        private long silentNanos;
        private boolean refused;

        /** @return whether it has beaten since the last look */
        private boolean look(Member member) {
            boolean beats = incarnation != member.incarnation() || this.beats != member.beats();
            incarnation = member.incarnation();
            this.beats = member.beats();
            return beats;
        }
    }

    private final MemberStore store;
    private final int self;
    private final long incarnation;
    private final BrokerClock clock;
    private final Part part;
    private final Reachability reachability;
    private final Map<Integer, Watched> watched = new HashMap<>();
    /** Members whose port has refused a connection since the last beat. */
    private final Set<Integer> refused = ConcurrentHashMap.newKeySet();
    /** Members that this broker has unregistered, until a beat has read the store after that. */
    private final Set<Integer> removed = ConcurrentHashMap.newKeySet();
    /** Null before {@link #register}. */
    private volatile Member registered;
    /** Starts that are taken for dead, by incarnation. */
    private final Set<Long> gone = new HashSet<>();
    private volatile List<Seen> seen = List.of();
    private Set<Long> present = Set.of();
    private long presentSinceNanos;
    private long lastNanos;
    private long controllerEpoch;
    private final HeartbeatCount sent = new HeartbeatCount();

    public Membership(MemberStore store, int self, long incarnation, BrokerClock clock, Part part) {
        this.store = store;
        this.self = self;
        this.incarnation = incarnation;
        this.clock = clock;
        this.part = part;
        this.reachability = new Reachability(clock, part::ping);
        this.lastNanos = clock.nanoTime();
    }

    /** Says how far this start of the broker is. */
    public synchronized void register(Member member) {
        sent.attempt();
        store.register(member);
        registered = member;
    }

    private ClusterView beatOrRegister() {
        try {
            return store.beat(self, incarnation);
        } catch (StaleBrokerEpochException e) {
            ClusterView view = store.view();
            boolean isReplaced = view.members().stream().anyMatch(member -> member.id() == self && member.incarnation() >= incarnation);
            if (isReplaced || registered == null || view.level() > registered.level()) { // or it was removed, as its release is too old
                throw e;
            }
            LOG.log(Level.WARNING, "This broker is no longer registered and registers again. The metadata database was restored to a state before "
                    + "the broker's start, or the broker was unregistered while it was unresponsive");
            part.startForgotten();
            store.register(registered);
            return store.beat(self, incarnation);
        }
    }

    /**
     * One beat.
     *
     * @throws StaleBrokerEpochException this start of the broker is over: another has its id
     * @throws RuntimeException the store can't be reached; what goes on without it goes on
     */
    public void beat() {
        Set<Integer> removedBefore = Set.copyOf(removed);
        sent.attempt();
        ClusterView view = beatOrRegister();
        view.members().stream().filter(member -> member.id() == self && !sent.explains(member.beats())).forEach(this::fence);
        Map<Integer, Member> living = living(view);
        removed.removeAll(removedBefore);
        if (controllerEpoch != view.controllerEpoch() || view.controller() != self || controllerEpoch == part.endedEpoch()) {
            controllerEpoch = 0;
        }
        if (controllerEpoch == 0 && living.containsKey(self) && (view.controller() == self || !living.containsKey(view.controller())
                || part.takesOver())) {
            controllerEpoch = store.takeControl(self, incarnation, view.controllerEpoch());
            if (controllerEpoch > 0) {
                view = new ClusterView(self, controllerEpoch, view.changes(), view.level(), view.members());
            }
        }
        part.play(view, living, controllerEpoch);
        if (controllerEpoch > 0) {
            raiseLevel(view);
        }
        List<Integer> others = living.keySet().stream().filter(id -> id != self).toList();
        standAside(reachability.isCutOff(others), view, others);
    }

    private void fence(Member own) {
        part.rolledBack();
        register(new Member(self, incarnation, 0, Member.State.STOPPED, List.of(), own.rack(), own.level()));
        throw new RolledBackException("Broker " + self + " has left the cluster: the metadata database has heartbeats that this process did "
                + "not send, so its virtual machine was restored from a snapshot or cloned. Restart it, and its replicas catch up");
    }

    /** A broker that is cut off counts as starting: others take over its partitions and the controller's part, as if it were gone. */
    private synchronized void standAside(boolean isCutOff, ClusterView view, List<Integer> others) {
        Member own = registered;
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

    private void raiseLevel(ClusterView view) {
        List<Member> here = view.members().stream().filter(member -> member.state() != Member.State.STOPPED && !gone.contains(member.incarnation()))
                .toList();
        Set<Long> starts = here.stream().map(Member::incarnation).collect(Collectors.toSet());
        if (!starts.equals(present)) {
            present = starts;
            presentSinceNanos = clock.nanoTime();
        }
        int all = here.stream().mapToInt(Member::level).min().orElse(view.level());
        if (all > view.level() && clock.nanoTime() - presentSinceNanos >= TimeUnit.MILLISECONDS.toNanos(SETTLED_MS)) {
            store.raiseLevel(all, gone);
            LOG.log(Level.INFO, "The cluster now uses feature level {0}, which all brokers support. Brokers of an earlier release can no longer join",
                    String.valueOf(all));
        }
    }

    private Map<Integer, Member> living(ClusterView view) {
        long now = clock.nanoTime();
        // Time that passed without a look counts for little: the others may have been kept from the database as long as we were.
        long passed = Math.min(now - lastNanos, TimeUnit.MILLISECONDS.toNanos(2 * INTERVAL_MS));
        lastNanos = now;
        Map<Integer, Member> living = new TreeMap<>();
        gone.clear();
        for (Member member : view.members()) {
            Watched watch = watched.computeIfAbsent(member.id(), id -> new Watched());
            boolean beats = watch.look(member);
            watch.silentNanos = beats ? 0 : watch.silentNanos + passed;
            watch.refused = refused.remove(member.id()) || watch.refused && !beats; // its last beat may be newer than our last look
            boolean isThere = !watch.refused && watch.silentNanos <= TimeUnit.MILLISECONDS.toNanos(SESSION_MS) || member.id() == self;
            if (!isThere) {
                gone.add(member.incarnation());
            } else if (member.state() == Member.State.ACTIVE) {
                living.put(member.id(), member);
            }
        }
        seen = view.members().stream().map(member -> new Seen(member, member.state() != Member.State.STOPPED && !gone.contains(member.incarnation())))
                .toList();
        return living;
    }

    /** All brokers of the cluster by id, those that are away as well. */
    public List<Seen> members() {
        Set<Integer> hidden = Set.copyOf(removed); // first: a beat changes the list before it forgets them
        return seen.stream().filter(each -> !hidden.contains(each.member().id())).toList();
    }

    /** This broker has unregistered another: it is out of {@link #members} at once, also if a beat has just read it. */
    public void removed(int broker) {
        removed.add(broker);
    }

    /** A member's port refuses connections: its process is gone, unless it beats again. */
    public void refused(int broker) {
        refused.add(broker);
    }
}
