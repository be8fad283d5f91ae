package org.milena.jms.source;

import jakarta.jms.JMSException;
import jakarta.jms.ResourceAllocationException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.milena.client.ClientException;
import org.milena.client.Cluster;
import org.milena.client.ConsumerConfig;
import org.milena.client.JmsCatalog;
import org.milena.client.JmsDestination;
import org.milena.client.JmsSubscription;
import org.milena.client.ShareConsumer;
import org.milena.client.ShareOptions;
import org.milena.client.ShareWatches;
import org.milena.jms.destination.TemporaryDestination;
import org.milena.jms.error.JmsErrors;
import org.milena.jms.source.ShareReceiver.Afterlife;

/** Opens the message sources of one client, and keeps what they share: receivers, and the connections on which fetches wait. Thread-safe. */
public final class Receivers implements AutoCloseable {

    /** Beyond this, the receiver of a selector ends while its consumers are idle. Spring's cache keeps a consumer open for every selector. */
    private static final int MAX_IDLE_RECEIVERS = 16;

    /** So many of a queue's receivers with selectors join its group. It has room for 200 members by default, and each join rebalances it. */
    private static final int MAX_SELECTIVE_MEMBERS = 8;

    private static final int FETCH_WAIT_MS = 1_000;
    private static final int FETCH_BYTES = 1 << 20;

    /** @param selector null for none */
    private record QueueKey(String groupId, String selector) {
    }

    private final Cluster cluster;
    private final Parking.Lot lot;
    private final JmsCatalog catalog;
    /** By {@link QueueKey} or {@link JmsSubscription}. */
    private final Map<Object, ShareReceiver> shared = new ConcurrentHashMap<>();
    private final Set<ShareReceiver> running = ConcurrentHashMap.newKeySet();
    /** By group. */
    private final Map<String, Semaphore> selectiveSeats = new ConcurrentHashMap<>();
    private final Tails tails;
    private final Runnable settle;

    /**
     * @param fetchClients opens a further client with connections of its own
     * @param settle       ends the transactions whose outcomes are unknown
     */
    public Receivers(Cluster cluster, Supplier<Cluster> fetchClients, Executor threads, JmsCatalog catalog, Runnable settle) {
        this.settle = settle;
        this.cluster = cluster;
        Turns turns = new Turns(threads);
        this.lot = new Parking.Lot(new FetchClients(fetchClients, turns), new ShareWatches(fetchClients, threads), turns);
        this.catalog = catalog;
        this.tails = new Tails(cluster, fetchClients, threads, catalog);
    }

    /** @param selector a valid one, or null */
    public MessageSource openQueue(String name, JmsDestination queue, String selector, Runnable available) throws JMSException {
        return new ShareSource(() -> queueReceiver(name, queue, selector), available);
    }

    private ShareReceiver queueReceiver(String name, JmsDestination queue, String selector) throws JMSException {
        QueueKey key = new QueueKey(queue.groupId(), selector);
        ShareReceiver receiver = shared.get(key);
        if (receiver == null || !receiver.addUser()) {
            Cluster fetching = borrow();
            Semaphore seats = selector == null ? new Semaphore(1)
                    : selectiveSeats.computeIfAbsent(queue.groupId(), group -> new Semaphore(MAX_SELECTIVE_MEMBERS));
            ShareOptions options = new ShareOptions(false, false, selector);
            ShareConsumer consumer = ShareConsumer.ofWholeTopic(cluster, fetching, config(queue), options, null, seats);
            receiver = start(key, consumer, fetching, queue, () -> catalog.resolve(true, name, JmsCatalog.Use.RECEIVE),
                    selector == null ? Afterlife.LINGERS : Afterlife.ENDS);
        }
        return receiver;
    }

    /** A source for a subscription, and how the broker describes it. */
    public record Subscribed(MessageSource source, JmsDestination destination) {
    }

    /** Creates the subscription, or joins it. The source does not apply its selector. */
    public Subscribed subscribe(JmsSubscription subscription, Runnable available) throws JMSException {
        ShareSource source = new ShareSource(() -> subscriptionReceiver(subscription), available);
        return new Subscribed(source, source.destination());
    }

    private ShareReceiver subscriptionReceiver(JmsSubscription subscription) throws JMSException {
        ShareReceiver receiver = shared.get(subscription);
        if (receiver == null || !receiver.addUser()) {
            Uuid memberId = Uuid.randomUuid();
            JmsDestination destination;
            try {
                destination = catalog.subscribe(subscription, memberId.toString());
            } catch (ClientException e) {
                throw JmsErrors.of(e);
            }
            Cluster fetching = borrow();
            Semaphore ownSeat = new Semaphore(1);
            ShareConsumer consumer = ShareConsumer.ofWholeTopic(cluster, fetching, config(destination), ShareOptions.NONE, memberId, ownSeat);
            receiver = start(subscription, consumer, fetching, destination, () -> catalog.subscribe(subscription, memberId.toString()),
                    Afterlife.LEAVES);
        }
        return receiver;
    }

    private static ConsumerConfig config(JmsDestination destination) {
        ConsumerConfig usual = ConsumerConfig.of(destination.groupId(), List.of(destination.topic()));
        return new ConsumerConfig(usual.groupId(), null, null, null, usual.topics(), null, usual.reset(), usual.maxPollIntervalMs(), 1, FETCH_WAIT_MS,
                FETCH_BYTES, FETCH_BYTES);
    }

    private ShareReceiver start(Object key, ShareConsumer consumer, Cluster fetching, JmsDestination destination,
                                ShareReceiver.Declaration declaration, Afterlife afterlife) throws JMSException {
        BooleanSupplier isDispensable = () -> afterlife == Afterlife.ENDS && running.size() > MAX_IDLE_RECEIVERS;
        Parking parking = new Parking(lot, consumer, fetching);
        ShareReceiver receiver = new ShareReceiver(consumer, parking, destination, declaration, afterlife, isDispensable, settle, ended -> {
            shared.remove(key, ended);
            running.remove(ended);
        });
        running.add(receiver);
        shared.put(key, receiver);
        try {
            receiver.start();
        } catch (RejectedExecutionException e) {
            receiver.stop();
            receiver.takeTurn();
            throw JmsErrors.caused(new ResourceAllocationException("No thread is available for a consumer"), e);
        }
        return receiver;
    }

    /** A plain subscriber, which gets what is sent after this call. The source does not apply a selector. */
    public MessageSource openTopic(JmsDestination topic, Runnable available) throws JMSException {
        return tails.openTopic(topic, available);
    }

    /** Begins to read the reply topic at the first call. */
    public Replies replies() throws JMSException {
        return tails.replies();
    }

    /** Whether this client has created the destination, and has deleted it. */
    public boolean hasDeleted(TemporaryDestination destination) {
        return tails.hasDeleted(destination);
    }

    private Cluster borrow() throws JMSException {
        Cluster fetching = lot.clients().borrow();
        if (fetching == null) {
            throw new JMSException("The client has been closed");
        }
        return fetching;
    }

    /** Returns when the broker has the outstanding acknowledgements. */
    @Override
    public void close() {
        lot.clients().close();
        List<ShareReceiver> receivers = List.copyOf(running);
        for (ShareReceiver receiver : receivers) {
            receiver.stop();
        }
        tails.close();
        for (ShareReceiver receiver : receivers) {
            receiver.awaitEnd();
        }
        lot.watches().close();
    }
}
