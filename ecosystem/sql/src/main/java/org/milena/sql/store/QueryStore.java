package org.milena.sql.store;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.milena.service.BrokerUnavailableException;
import org.milena.service.ClientAccess;
import org.milena.service.ServiceOperations;
import org.milena.sql.common.SqlException;
import org.milena.sql.common.Threads;
import org.milena.sql.message.Correction;
import org.milena.sql.message.rest.StateTtl;
import org.milena.sql.protocol.ErrorCode;
import org.milena.sql.protocol.Json;
import org.milena.sql.store.StoredQuery.Target;

/**
 * The persistent queries and the corrections of tables, as this server has read them from the store's topic.
 *
 * <p>One thread connects, replays the topic and takes part in the election; after a failure it starts over. The topic is created by the first write.
 * Until then the thread only checks now and then whether another server has created it. Any thread may read and write, and a write returns when this
 * server has read it back.
 */
public final class QueryStore implements AutoCloseable {

    private static final Logger LOG = System.getLogger(QueryStore.class.getName());
    private static final Duration POLL = Duration.ofMillis(250);
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration PROBE = Duration.ofSeconds(10);
    private static final Duration RECOVERY = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofMillis(StoreClients.TIMEOUT_MS);
    private static final String CONNECTING = "The SQL service is connecting to the broker.";

    private final ServiceOperations operations;
    private Thread thread;
    private volatile boolean closed;
    /** Null while the store is not connected or still loads. This and the following fields change under the monitor. */
    private volatile View view;
    private volatile String problem = CONNECTING;
    private long position;
    private boolean wakeUp;

    /** What one connection has read. */
    private record View(StoreClients clients, StoreState state, boolean topicExists) {
    }

    public QueryStore(ServiceOperations operations) {
        this.operations = operations;
    }

    public void start(Threads threads, Candidate candidate) {
        thread = threads.start("store", () -> run(candidate));
    }

    /** Why the store is unavailable, if it is. Never blocks. */
    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    /** What has been read so far. Never blocks. */
    public Optional<StoreState> cached() {
        return Optional.ofNullable(view).map(View::state);
    }

    /** The state as it was at most moments ago. It waits only while the store loads. */
    public StoreState recent() {
        return connected().state();
    }

    /** The state with everything that was committed before this call. */
    public StoreState current() {
        return read(IsolationLevel.READ_COMMITTED);
    }

    /** Like {@link #current}, but also waits for the outcome of an open transaction, and the records behind it. */
    public StoreState latest() {
        return read(IsolationLevel.READ_UNCOMMITTED);
    }

    public StoreState add(QueryDefinition definition) {
        return write(StoreState.DEFINITION + definition.id(), definition);
    }

    public StoreState setTarget(String id, Target target) {
        return write(StoreState.TARGET + id, target);
    }

    public StoreState setStateTtl(String id, long ttlMs) {
        return write(StoreState.STATE_TTL + id, new StateTtl(ttlMs));
    }

    public StoreState drop(String id) {
        return write(StoreState.DROP + id, Map.of());
    }

    /** Waits until the active server has removed a dropped query, or the timeout has passed. */
    public synchronized void awaitRemoval(String id, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        await(timeout.plus(TIMEOUT), () -> closed || view == null || System.nanoTime() - deadline >= 0
                || view.state().all().stream().noneMatch(query -> query.id().equals(id)));
    }

    /** @param correction null removes it */
    public StoreState setCorrection(String topic, Correction correction) {
        return write(StoreState.CORRECTION + topic, correction);
    }

    /** Creates the topic if necessary. Call it before a step that should not happen unless its result can be stored. */
    public void prepare() {
        writable();
    }

    /** The names of all topics of the cluster, whatever a user may see. */
    public Set<String> topicNames() {
        return translated(() -> connected().clients().topicNames());
    }

    /** The ids of those of the topics that exist, by name. */
    public Map<String, String> topicIds(Collection<String> topics) {
        return translated(() -> connected().clients().topicIds(topics));
    }

    private StoreState read(IsolationLevel isolation) {
        return translated(() -> {
            View seen = connected();
            if (!seen.topicExists() && StoreClients.topicId(seen.clients().describe()).isEmpty()) {
                return seen.state();
            }
            View loaded = withTopic();
            return readTo(loaded, loaded.clients().endOffset(isolation));
        });
    }

    private StoreState write(String key, Object value) {
        byte[] bytes = value == null ? null : Json.bytes(value);
        if (bytes != null && bytes.length > StoreClients.MAX_RECORD_BYTES / 2) {
            throw new SqlException(ErrorCode.TOO_LARGE, "The statement and its plan exceed 2 MB. Split it into several queries.");
        }
        View loaded = writable();
        return translated(() -> readTo(loaded,
                StoreClients.await(loaded.clients().producer().send(new ProducerRecord<>(StoreClients.TOPIC, 0, key, bytes))).offset() + 1));
    }

    private View writable() {
        return translated(() -> {
            View seen = connected();
            if (!seen.topicExists()) {
                seen.clients().createTopic(operations.client().replicationFactor()); // brokers may have joined since the connection was made
            }
            return withTopic();
        });
    }

    private static <T> T translated(Supplier<T> action) {
        try {
            return action.get();
        } catch (KafkaException | IllegalStateException e) {
            throw new SqlException(ErrorCode.UNAVAILABLE, unavailable(e));
        }
    }

    private static String unavailable(Exception e) {
        return e instanceof BrokerUnavailableException ? e.getMessage()
                : "The topic " + StoreClients.TOPIC + " with the stored queries is unavailable: " + (e.getMessage() == null ? e : e.getMessage());
    }

    private View connected() {
        View seen = view;
        return seen != null ? seen : awaitView(false, problem().filter(known -> !known.equals(CONNECTING)).isPresent() ? RECOVERY : TIMEOUT);
    }

    private View withTopic() {
        return awaitView(true, TIMEOUT);
    }

    private synchronized View awaitView(boolean withTopic, Duration timeout) {
        await(timeout, () -> {
            boolean ready = view != null && (view.topicExists() || !withTopic);
            if (!ready && view != null && !wakeUp) {
                wakeUp = true;
                notifyAll();
            }
            return ready;
        });
        return view;
    }

    private synchronized StoreState readTo(View loaded, long offset) {
        await(TIMEOUT, () -> view != loaded || position >= offset);
        if (view != loaded) {
            throw new SqlException(ErrorCode.UNAVAILABLE,
                    "The connection to the broker was lost. Check whether the request took effect, and try again.");
        }
        return loaded.state();
    }

    private void await(Duration timeout, BooleanSupplier condition) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (closed) {
                throw SqlException.stopping();
            }
            if (System.nanoTime() - deadline >= 0) {
                throw new SqlException(ErrorCode.UNAVAILABLE, problem().orElse("The stored queries could not be read in time. Try again."));
            }
            try {
                wait(POLL.toMillis());
            } catch (InterruptedException e) {
                throw SqlException.interrupted();
            }
        }
    }

    // ---- the store's thread

    private void run(Candidate candidate) {
        while (!closed && !Thread.currentThread().isInterrupted()) {
            try (StoreClients clients = new StoreClients(operations.client())) {
                try {
                    Optional<Uuid> topic = awaitTopic(clients);
                    if (topic.isPresent()) {
                        follow(clients, topic.get(), candidate);
                    }
                } finally {
                    publish(null, 0);
                }
            } catch (IOException e) {
                report("The SQL service cannot use its files: " + e);
            } catch (RuntimeException e) {
                LOG.log(Level.DEBUG, "The query store failed", e);
                report(unavailable(e));
            }
            pause(RETRY);
        }
    }

    private Optional<Uuid> awaitTopic(StoreClients clients) {
        while (!closed && !Thread.currentThread().isInterrupted()) {
            Optional<Uuid> topic = StoreClients.topicId(clients.describe());
            if (topic.isPresent()) {
                return topic;
            }
            if (view == null) {
                publish(new View(clients, new StoreState(), false), 0);
            }
            report(null);
            pause(PROBE);
        }
        return Optional.empty();
    }

    private void follow(StoreClients clients, Uuid topicId, Candidate candidate) throws IOException {
        clients.requireCompacted();
        View loaded = new View(clients, new StoreState(clients.restoredPoint()), true);
        long end = clients.endOffset(IsolationLevel.READ_COMMITTED);
        KafkaConsumer<String, byte[]> reader = clients.newReader();
        try (Candidacy candidacy = new Candidacy(clients, candidate)) {
            reader.assign(List.of(StoreClients.PARTITION));
            Future<TopicDescription> probe = null;
            long nextProbe = System.nanoTime() + PROBE.toNanos();
            while (!closed) {
                long read = replay(reader, loaded.state());
                if (read >= end) {
                    boolean first = view != loaded;
                    publish(loaded, read);
                    if (first) {
                        report(null);
                    }
                    candidacy.advance(loaded.state());
                }
                if (probe == null && System.nanoTime() - nextProbe >= 0) {
                    probe = clients.describe();
                } else if (probe != null && probe.isDone()) {
                    check(clients, probe, topicId);
                    probe = null;
                    nextProbe = System.nanoTime() + PROBE.toNanos();
                }
            }
        } finally {
            Thread.interrupted(); // an interrupted consumer would not release its connections
            reader.close(CloseOptions.timeout(Duration.ofMillis(100)));
        }
    }

    /** Returns the reader's position, or -1 if it has none yet. */
    private long replay(KafkaConsumer<String, byte[]> reader, StoreState state) {
        for (ConsumerRecord<String, byte[]> record : reader.poll(POLL)) {
            try {
                state.replay(String.valueOf(record.key()), record.value(), record.offset());
            } catch (IOException e) {
                LOG.log(Level.WARNING, "The record " + record.key() + " at offset " + record.offset() + " of " + StoreClients.TOPIC
                        + " is not valid and is ignored. Only the SQL service should write to this topic.");
            }
        }
        try {
            return reader.position(StoreClients.PARTITION, Duration.ZERO);
        } catch (TimeoutException e) {
            return -1;
        }
    }

    /** Keeps the connection, and with it the running queries, through an outage, unless the topic or the way to the broker has changed. */
    private void check(StoreClients clients, Future<TopicDescription> probe, Uuid topicId) {
        try {
            if (!StoreClients.topicId(probe).equals(Optional.of(topicId))) {
                throw new KafkaException("it has been deleted");
            }
            if (view != null && view.topicExists()) {
                report(null);
            }
        } catch (RetriableException e) {
            ClientAccess access;
            try {
                access = operations.client();
            } catch (BrokerUnavailableException unavailable) {
                report(unavailable.getMessage());
                return;
            }
            if (!clients.uses(access)) {
                throw e;
            }
            report(unavailable(e));
        }
    }

    private synchronized void publish(View newView, long newPosition) {
        if (view != newView || position != newPosition) {
            view = newView;
            position = newPosition;
            notifyAll();
        }
    }

    private void report(String newProblem) {
        String old = problem;
        problem = newProblem;
        if (closed) {
            return;
        }
        if (newProblem != null && !newProblem.equals(old)) {
            LOG.log(Level.INFO, "The SQL service waits: " + newProblem);
        } else if (newProblem == null && old != null) {
            LOG.log(Level.INFO, "The SQL service is ready.");
        }
    }

    /** A request that waits for the topic shortens the pause, but not below the poll interval. */
    private synchronized void pause(Duration duration) {
        long start = System.nanoTime();
        try {
            while (!closed) {
                long left = (wakeUp ? POLL : duration).toNanos() - (System.nanoTime() - start);
                if (left <= 0) {
                    break;
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        wakeUp = false;
    }

    /** Ends this server's term, if it is the active one, and disconnects. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        if (thread != null) {
            if (Optional.ofNullable(view).filter(View::topicExists).isEmpty()) {
                thread.interrupt(); // it may be waiting for a broker, and has no queries to hand over
            }
            Threads.join(thread);
        }
    }
}
