package org.milena.client;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/**
 * A member of a share group (KIP-932). One thread calls {@link #poll} continuously, which sends heartbeats, fetches, acknowledgements and lock
 * renewals. Other threads process the records, change their {@link RecordLock}s and call {@link #wakeup}.
 */
public final class ShareConsumer {

    private static final Logger LOG = System.getLogger(ShareConsumer.class.getName());

    private static final long METADATA_MS = 5_000;
    /** A retriable failure is logged only when it has occurred so often in a row. */
    private static final int PERSISTENT_FAILURES = 10;

    /** A partition whose fetches fail. */
    private static final class Retry {
        private int failures;
        private long atNanos;
        private String logged;
    }

    /** Has the broker create or complete a group that it configures itself. */
    @FunctionalInterface
    public interface Declaration {
        /** The broker may add the member to the group. */
        void declare(String memberId) throws ClientException;
    }

    private final ConsumerConfig config;
    private final ShareOptions options;
    private final ShareAssignment membership;
    private final Map<Integer, ShareSession> sessions = new HashMap<>();
    private final Map<PartitionId, Retry> retries = new HashMap<>();
    private final ShareSession.Listener outcomes = new Outcomes();
    private final AwaitedOutcomes awaited = new AwaitedOutcomes();
    private Cluster fetching;
    private ConsumedTopics topics;
    private List<AcquiredRecord> acquired = new ArrayList<>();
    private boolean probing;
    /** Null unless it follows. */
    private Set<Long> unfollowedKeys;
    private boolean atLockLimit;
    private ClientException failure;
    private volatile CompletableFuture<Void> wake = new CompletableFuture<>();

    /**
     * @param cluster  for the group's coordinator
     * @param fetching a client that nothing else uses, because a broker ties a share session to its connection. The caller closes both
     */
    public ShareConsumer(Cluster cluster, Cluster fetching, ConsumerConfig config, ShareGroupConfigs groupConfigs) {
        this(fetching, config, groupConfigs.options(), new ShareMembership(cluster, config, groupConfigs));
    }

    private ShareConsumer(Cluster fetching, ConsumerConfig config, ShareOptions options, ShareAssignment membership) {
        this.fetching = fetching;
        this.config = config;
        this.options = options;
        this.membership = membership;
        this.topics = new ConsumedTopics(fetching);
    }

    /**
     * A consumer of all partitions of one topic, in a group that the broker has configured. It fetches without waiting for an assignment.
     *
     * @param enrolled the member that the broker has added to the group; null if only a consumer that lasts is to join it
     * @param seats    limits how many of the consumers that share it are members at a time
     */
    public static ShareConsumer ofWholeTopic(Cluster cluster, Cluster fetching, ConsumerConfig config, ShareOptions options, Uuid enrolled,
                                             Semaphore seats) {
        return new ShareConsumer(fetching, config, options, new WholeTopic(cluster, config, enrolled, seats));
    }

    /** A member of a group that the broker configures. It declares the group before it joins, and again if the group has lost it. */
    public static ShareConsumer ofDeclaredGroup(Cluster cluster, Cluster fetching, ConsumerConfig config, ShareOptions options,
                                                Declaration declaration) {
        return new ShareConsumer(fetching, config, options, ShareMembership.declaring(cluster, config, options, declaration));
    }

    public String memberId() {
        return membership.memberId();
    }

    /**
     * Sends the requests that are due, and waits for a response, a {@link #wakeup} or the next request to become due.
     *
     * @param maxRecords how many records to ask for, divided among the leaders; 0 to fetch nothing. Fetches of earlier calls may still return records
     * @return the records that were acquired, in offset order for each partition
     */
    public List<AcquiredRecord> poll(int maxRecords, long maxWaitMs) {
        membership.maintain();
        Map<Integer, Map<PartitionId, TopicIdPartition>> byLeader = fetchable();
        for (int leader : byLeader.keySet()) {
            sessions.computeIfAbsent(leader, this::openSession);
        }
        int share = byLeader.isEmpty() || maxRecords == 0 ? 0 : (maxRecords - 1) / byLeader.size() + 1;
        sessions.forEach((broker, session) -> session.send(byLeader.getOrDefault(broker, Map.of()), share, unfollowedKeys));
        await(Math.min(TimeUnit.MILLISECONDS.toNanos(maxWaitMs), nanosUntilDue()));
        sessions.values().forEach(ShareSession::receive);
        List<AcquiredRecord> records = acquired;
        acquired = new ArrayList<>();
        probing &= byLeader.isEmpty() || !retries.isEmpty() || sessions.values().stream().anyMatch(ShareSession::isProbing);
        return records;
    }

    private ShareSession openSession(int broker) {
        RecordLock.Holder holder = new RecordLock.Holder(config.groupId(), membership.memberId(), broker, false);
        ShareSession session = new ShareSession(fetching, config, options, holder, outcomes, awaited);
        if (probing) {
            session.probe();
        }
        return session;
    }

    /**
     * Begins to find out whether records are available. {@link #isProbing} is true until every leader has responded to a fetch that was sent after
     * this call, which it does without waiting for new records. The polls must ask for records meanwhile. Needs Milena 0.4.
     */
    public void probe() {
        probing = true;
        sessions.values().forEach(ShareSession::probe);
    }

    public boolean isProbing() {
        return probing;
    }

    /**
     * Under order per key, has the next fetches also acquire the next records of the keys that this member holds. The caller must process and accept
     * each key's records in order. Brokers before release 0.5 ignore it.
     *
     * @param unfollowed the {@link org.milena.protocol.KeyHash}es of the keys to which this does not apply
     */
    public void follow(Set<Long> unfollowed) {
        if (unfollowedKeys != null && !unfollowed.containsAll(unfollowedKeys)) {
            endFetches();
        }
        unfollowedKeys = unfollowed;
    }

    /**
     * Has the next fetches get nothing from the partitions of these records while a transaction may still return them. That lasts until the
     * transaction ends, at most for its timeout unless it is prepared. Brokers before release 0.5 ignore it. For any thread.
     */
    public void awaitOutcome(List<RecordLock> locks) {
        awaited.add(locks);
    }

    /** Also true after the outcome is known, until records arrive. */
    public boolean awaitsOutcome() {
        return !awaited.isEmpty();
    }

    /** Whether a leader has reported, since the last call, that the group holds all its locks and frees none. Only for a member that follows. */
    public boolean takeLockLimit() {
        boolean reached = atLockLimit;
        atLockLimit = false;
        return reached;
    }

    /** Has the fetches in flight respond soon, and with them the acknowledgements behind them. */
    public void endFetches() {
        sessions.values().forEach(ShareSession::endFetch);
    }

    public boolean isFetching() {
        return sessions.values().stream().anyMatch(ShareSession::isFetching);
    }

    /** Whether a lock of a record that {@link #poll} has returned has not ended. */
    public boolean hasLocks() {
        return sessions.values().stream().anyMatch(ShareSession::hasLocks);
    }

    /** The latest reason since the last call for which a partition could not be fetched, or null. The consumer keeps retrying. */
    public ClientException takeFailure() {
        ClientException latest = failure != null ? failure : membership.takeFailure();
        failure = null;
        return latest;
    }

    /** Ends the wait of the current or the next {@link #poll}. For any thread. */
    public void wakeup() {
        wake.complete(null);
    }

    /** For any thread. */
    public boolean isMember() {
        return membership.isMember();
    }

    /** The number of partitions that are assigned to this member. For any thread. */
    public int partitions() {
        return membership.assignment().size();
    }

    /** Whether this member found one of a former run of its server in the group. Known before the first record is acquired. */
    public boolean followsCrash() {
        return membership.followsCrash();
    }

    /** Sends the outstanding acknowledgements, releases all other records and leaves the group. Each of the two steps takes at most this long. */
    public void leave(long atMostMs) {
        suspend(atMostMs);
        membership.leave(Deadline.after(atMostMs));
    }

    /** Like {@link #leave}, but stays in the group. Until {@link #resume}, the fetching client is not used, and {@link #rest} replaces polls. */
    public void suspend(long atMostMs) {
        Deadline deadline = Deadline.after(atMostMs);
        while (!deadline.over() && !Thread.currentThread().isInterrupted()) {
            acquired.forEach(record -> record.lock().releaseUncountedAfter(0));
            sessions.values().forEach(ShareSession::sendLast);
            sessions.values().removeIf(ShareSession::isClosed);
            if (sessions.isEmpty()) {
                break;
            }
            await(deadline.remainingNanos());
            sessions.values().forEach(ShareSession::receive);
        }
        sessions.values().forEach(ShareSession::reset);
        sessions.clear();
        retries.clear();
    }

    /** Begins with a {@link #probe}. */
    public void resume(Cluster newFetching) {
        fetching = newFetching;
        topics = new ConsumedTopics(newFetching);
        probe();
    }

    /**
     * For a consumer {@link #ofWholeTopic} that is suspended: keeps its membership and its {@link #watchTargets} up to date.
     *
     * @return the nanoseconds until the next call
     */
    public long rest() {
        return wholeTopic().rest();
    }

    /** Empty while the topic is not known. The leader is -1 where there is none. */
    public Set<ShareWatches.Target> watchTargets() {
        Topic topic = wholeTopic().described();
        return topic == null ? Set.of() : IntStream.range(0, topic.partitions()).mapToObj(index -> new ShareWatches.Target(config.groupId(),
                options.selector(), topic.id(), index, topic.leaders()[index])).collect(Collectors.toSet());
    }

    /** Has {@link #rest} soon ask for the leaders. */
    public void doubtLeaders() {
        membership.doubt();
    }

    private WholeTopic wholeTopic() {
        if (membership instanceof WholeTopic whole) {
            return whole;
        }
        throw new IllegalStateException("Only the consumer of a whole topic can rest");
    }

    /** For a consumer {@link #ofWholeTopic}: leaves the group for good, but keeps the locks, which can still be acknowledged. */
    public void leaveGroup(long atMostMs) {
        membership.leave(Deadline.after(atMostMs));
    }

    /** The assigned partitions that have a known leader and do not wait for a retry. */
    private Map<Integer, Map<PartitionId, TopicIdPartition>> fetchable() {
        Set<PartitionId> assignment = membership.assignment();
        retries.keySet().retainAll(assignment);
        refreshMetadata(assignment);
        Map<Integer, Map<PartitionId, TopicIdPartition>> byLeader = new HashMap<>();
        for (PartitionId id : assignment) {
            Retry retry = retries.get(id);
            if (retry != null && retry.atNanos - System.nanoTime() > 0) {
                continue;
            }
            Topic topic = topics.topic(id.topic());
            if (topic == null) {
                failed(id, "topic " + id.topic(), topics.error(id.topic()), true);
            } else if (id.partition() >= topic.partitions() || topic.leaders()[id.partition()] < 0) {
                failed(id, topic.name() + "-" + id.partition(), "The partition has no leader", true);
            } else {
                byLeader.computeIfAbsent(topic.leaders()[id.partition()], leader -> new HashMap<>())
                        .put(id, new TopicIdPartition(id.topic(), id.partition(), topic.name()));
            }
        }
        return byLeader;
    }

    private void refreshMetadata(Set<PartitionId> assignment) {
        Set<Uuid> topicIds = new HashSet<>();
        assignment.forEach(id -> topicIds.add(id.topic()));
        try {
            topics.refresh(topicIds, Deadline.after(METADATA_MS));
        } catch (ClientException e) {
            LOG.log(Level.DEBUG, "The metadata for share group " + config.groupId() + " is not available", e);
        }
    }

    private void failed(PartitionId id, String name, String message, boolean retriable) {
        topics.forget(id.topic());
        membership.doubt();
        Retry retry = retries.computeIfAbsent(id, key -> new Retry());
        retry.atNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(fetching.config().backoff(retry.failures++));
        if ((!retriable || retry.failures >= PERSISTENT_FAILURES) && !message.equals(retry.logged)) {
            retry.logged = message;
            LOG.log(Level.WARNING, "Share group " + config.groupId() + " cannot fetch from " + name + " and keeps retrying. " + message);
        }
    }

    private long nanosUntilDue() {
        long nanos = membership.nanosUntilDue();
        for (ShareSession session : sessions.values()) {
            nanos = Math.min(nanos, session.nanosUntilDue());
        }
        long now = System.nanoTime();
        for (Retry retry : retries.values()) {
            if (retry.atNanos - now > 0) {
                nanos = Math.min(nanos, retry.atNanos - now);
            }
        }
        return nanos;
    }

    /** Only the JDK's code runs on the thread that completes a response. */
    private void await(long nanos) {
        CompletableFuture<Void> wakeUp = wake;
        List<CompletableFuture<?>> events = new ArrayList<>(List.of(wakeUp));
        for (ShareSession session : sessions.values()) {
            if (session.arrival() != null) {
                events.add(session.arrival());
            }
        }
        CompletableFuture<?> first = CompletableFuture.anyOf(events.toArray(CompletableFuture[]::new));
        try {
            first.get(nanos, TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            wakeUp.complete(null); // detaches first from the other events
        } catch (ExecutionException e) {
            // The session reports the failed request.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (wakeUp.isDone()) {
            wake = new CompletableFuture<>(); // a wakeup that is missed here precedes the caller's next look at its state
        }
    }

    /** Collects what the sessions report. */
    private final class Outcomes implements ShareSession.Listener {

        @Override
        public void fetched(PartitionId partition, List<AcquiredRecord> records) {
            if (retries.remove(partition) != null && probing) { // The probe has failed here, and an ordinary fetch may end during a download.
                probe();
            }
            acquired.addAll(records);
        }

        @Override
        public void reachedLockLimit() {
            atLockLimit = true;
        }

        @Override
        public void failed(TopicIdPartition partition, ClientException cause) {
            failure = cause;
            ShareConsumer.this.failed(new PartitionId(partition.topicId(), partition.partition()), partition.topicPartition().toString(),
                    cause.getMessage(), cause.isTemporary() && !cause.isAccessFailure());
        }
    }
}
