package org.milena.jms.source;

import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.milena.client.ClientException;
import org.milena.client.ConsumedRecord;
import org.milena.jms.error.JmsErrors;
import org.milena.jms.message.MessageCodec;
import org.milena.protocol.jms.ReplyTopics;

/**
 * The temporary destinations of one client. Their records come on the reply topic of the client's principal, with the destination's id in a header.
 * Those of other clients, and of deleted destinations, are ignored. Thread-safe.
 */
public final class Replies implements TailReceiver.Sink {

    private static final long PROBE_CHECK_MS = 100;

    /** The queue of a temporary queue, or of one subscription to a temporary topic. */
    private static final class Inbox {

        private final LocalQueue queue;
        /** By partition, the first offset that is for it. */
        private final Map<Integer, Long> starts;
        private int consumers;

        private Inbox(LocalQueue queue, Map<Integer, Long> starts) {
            this.queue = queue;
            this.starts = starts;
        }
    }

    private final String topic;
    /** How long a browser waits for the end of the topic. */
    private final long patienceMs;
    private final String idPrefix = Uuid.randomUuid() + ".";
    /** By the destination's id. A queue's only inbox has that id as its key too. */
    private final Map<String, Map<Object, Inbox>> destinations = new ConcurrentHashMap<>();
    private volatile TailReceiver receiver;

    Replies(String topic, long patienceMs) {
        this.topic = topic;
        this.patienceMs = patienceMs;
    }

    void readFrom(TailReceiver tail) {
        receiver = tail;
    }

    public String topic() {
        return topic;
    }

    /** Returns the id of a new destination. Everyone may write to the topic, so it cannot be guessed. */
    public String create(boolean queue) {
        String id = idPrefix + Uuid.randomUuid();
        Map<Object, Inbox> inboxes = new ConcurrentHashMap<>();
        if (queue) {
            inboxes.put(id, new Inbox(new LocalQueue("A temporary queue"), Map.of()));
        }
        destinations.put(id, inboxes);
        return id;
    }

    public synchronized void delete(String id) throws JMSException {
        if (destinations.getOrDefault(id, Map.of()).values().stream().anyMatch(inbox -> inbox.consumers > 0)) {
            throw new IllegalStateException("A temporary destination cannot be deleted while it has consumers");
        }
        destinations.remove(id);
    }

    boolean hasDeleted(String id) {
        return id.startsWith(idPrefix) && !destinations.containsKey(id);
    }

    /** @param filter the records that fail it stay for other consumers */
    public synchronized MessageSource openQueue(String id, Predicate<Receipt> filter, Runnable available) throws JMSException {
        return open(id, inboxes(id).get(id), filter, available, () -> { });
    }

    /** @param subscription equal for the consumers that share it */
    public MessageSource subscribe(String id, Object subscription, Runnable available) throws JMSException {
        Map<Integer, Long> starts;
        try {
            starts = receiver.tail().endOffsets();
        } catch (ClientException e) {
            throw JmsErrors.of(e);
        }
        synchronized (this) {
            Map<Object, Inbox> inboxes = inboxes(id);
            Inbox inbox = inboxes.computeIfAbsent(subscription, key -> new Inbox(new LocalQueue("A subscriber of a temporary topic"), starts));
            return open(id, inbox, receipt -> true, available, () -> inboxes.remove(subscription));
        }
    }

    /** The records that wait in a temporary queue. */
    public List<Receipt> browse(String id) throws JMSException {
        LocalQueue queue = inboxes(id).get(id).queue;
        Semaphore progress = new Semaphore(0);
        LocalSource reader = new LocalSource(queue, receiver, id, receipt -> false, progress::release, () -> { });
        reader.probe();
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(patienceMs);
        try {
            while (reader.isProbing()) {
                if (endNanos - System.nanoTime() <= 0) {
                    ClientException outage = reader.outage();
                    throw outage != null ? JmsErrors.of(outage) : new JMSException(topic + " could not be read within " + patienceMs + " ms");
                }
                if (progress.tryAcquire(PROBE_CHECK_MS, TimeUnit.MILLISECONDS)) {
                    progress.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            throw JmsErrors.interrupted(e);
        }
        return queue.snapshot();
    }

    private Map<Object, Inbox> inboxes(String id) throws InvalidDestinationException {
        Map<Object, Inbox> inboxes = destinations.get(id);
        if (inboxes == null) {
            throw new InvalidDestinationException("The temporary destination has been deleted");
        }
        return inboxes;
    }

    private MessageSource open(String id, Inbox inbox, Predicate<Receipt> filter, Runnable available, Runnable afterLast) {
        inbox.consumers++;
        return new LocalSource(inbox.queue, receiver, id, filter, available, () -> {
            synchronized (this) {
                if (--inbox.consumers == 0) {
                    afterLast.run();
                }
            }
        });
    }

    private Collection<Inbox> inboxesFor(ConsumedRecord record) {
        String id = MessageCodec.header(record, ReplyTopics.DESTINATION_HEADER);
        return id == null ? List.of() : destinations.getOrDefault(id, Map.of()).values();
    }

    @Override
    public String destinationOf(ConsumedRecord record) {
        String id = MessageCodec.header(record, ReplyTopics.DESTINATION_HEADER);
        return id == null || destinations.getOrDefault(id, Map.of()).isEmpty() ? null : id;
    }

    @Override
    public void add(Uuid topicId, ConsumedRecord record) {
        for (Inbox inbox : inboxesFor(record)) {
            if (record.offset() >= inbox.starts.getOrDefault(record.partition(), 0L)) {
                inbox.queue.add(topicId, record);
            }
        }
    }

    @Override
    public void failed(ConsumedRecord record, Supplier<JMSException> failure) {
        (record != null ? inboxesFor(record).stream() : destinations.values().stream().flatMap(inboxes -> inboxes.values().stream()))
                .forEach(inbox -> inbox.queue.failed(record, failure));
    }

    @Override
    public boolean hasRoom() {
        return true;
    }
}
