package org.milena.benchmarks.artemis;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TextMessage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.milena.benchmarks.method.Meter;
import org.milena.benchmarks.method.Threads;
import org.milena.testing.Wait;

/** One turn on a queue of any provider, with persistent text messages of 1 KiB. Each must arrive once, and the queue must be empty afterwards. */
final class Messaging implements AutoCloseable {

    private static final String TEXT = "0123456789abcdef".repeat(64);
    private static final String SEQUENCE = "sequence";
    private static final int SESSIONS = 16;
    private static final int GROUP_BACKLOG = 10_000;
    private static final int GROUP_BATCH = 100;
    private static final int SELECTORS = 2_000;
    private static final long EMPTY_MS = 300;

    private final ConnectionFactory factory;
    private final String queue;
    private final List<Connection> connections = new ArrayList<>();
    private final AtomicInteger sent = new AtomicInteger();
    /** The sequence numbers that have arrived. Guarded by itself. */
    private final BitSet seen = new BitSet();
    private final AtomicReference<Exception> failure = new AtomicReference<>();

    /** What a listener does. */
    private interface Handler {

        void handle(Message message) throws JMSException;
    }

    Messaging(ConnectionFactory factory, String queue) {
        this.factory = factory;
        this.queue = queue;
    }

    /** The time ends with the last arrival, so a backlog that the senders leave behind counts. */
    void throughput(Meter meter) throws Exception {
        List<Session> senders = new ArrayList<>();
        for (int index = 0; index < SESSIONS; index++) {
            listen(session(Session.AUTO_ACKNOWLEDGE), null, this::check);
            senders.add(session(Session.AUTO_ACKNOWLEDGE));
        }
        meter.measure(() -> {
            Threads.run(SESSIONS, index -> () -> send(senders.get(index), meter));
            Wait.until("the last of " + sent + " messages", () -> failure.get() != null || arrived() == sent.get());
            return arrived();
        });
    }

    private long send(Session session, Meter meter) throws JMSException {
        long count = 0;
        try (MessageProducer producer = session.createProducer(session.createQueue(queue))) {
            for (; meter.isRunning(); count++) {
                producer.send(message(session));
            }
        }
        return count;
    }

    /** The listeners get a message in turn. Each has at most one under way, as a caller that waits for its reply has. */
    void selectors(Meter meter) throws Exception {
        List<Session> senders = new ArrayList<>();
        Semaphore room = new Semaphore(SELECTORS);
        for (int index = 0; index < SESSIONS; index++) {
            Session listeners = session(Session.AUTO_ACKNOWLEDGE);
            for (int id = index; id < SELECTORS; id += SESSIONS) {
                listen(listeners, "JMSCorrelationID = 'request-" + id + "'", message -> {
                    check(message);
                    room.release();
                });
            }
            senders.add(session(Session.AUTO_ACKNOWLEDGE));
        }
        meter.measure(() -> {
            Threads.run(SESSIONS, index -> () -> reply(senders.get(index), room, meter));
            Wait.until("the last of " + sent + " messages", () -> failure.get() != null || arrived() == sent.get());
            return arrived();
        });
    }

    private long reply(Session session, Semaphore room, Meter meter) throws JMSException, InterruptedException {
        long count = 0;
        try (MessageProducer producer = session.createProducer(session.createQueue(queue))) {
            while (meter.isRunning()) {
                if (room.tryAcquire(EMPTY_MS, TimeUnit.MILLISECONDS)) {
                    TextMessage message = message(session);
                    message.setJMSCorrelationID("request-" + message.getIntProperty(SEQUENCE) % SELECTORS);
                    producer.send(message);
                    count++;
                }
            }
        }
        return count;
    }

    /** A temporary queue does not survive a restart, so the reply is not persistent. */
    void requestAndReply(Meter meter) throws Exception {
        Session responder = session(Session.AUTO_ACKNOWLEDGE);
        MessageProducer responses = responder.createProducer(null);
        responses.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        listen(responder, null, request -> {
            TextMessage reply = responder.createTextMessage(request.getBody(String.class));
            reply.setIntProperty(SEQUENCE, request.getIntProperty(SEQUENCE));
            responses.send(request.getJMSReplyTo(), reply);
        });
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        MessageProducer requests = session.createProducer(session.createQueue(queue));
        TemporaryQueue replyTo = session.createTemporaryQueue();
        MessageConsumer replies = session.createConsumer(replyTo);
        meter.measure(() -> {
            while (meter.isRunning()) {
                TextMessage request = message(session);
                request.setJMSReplyTo(replyTo);
                long startNanos = System.nanoTime();
                requests.send(request);
                receiveInOrder(replies, sent.get() - 1);
                meter.latency(startNanos);
            }
            return sent.get();
        });
    }

    /** Fills and drains in turn. Only the draining is measured. */
    void group(Meter meter) throws Exception {
        Session session = session(Session.SESSION_TRANSACTED);
        meter.measureParts(() -> fillGroup(session), () -> drainGroup(session));
    }

    private int fillGroup(Session session) throws JMSException {
        try (MessageProducer producer = session.createProducer(session.createQueue(queue))) {
            for (int count = 1; count <= GROUP_BACKLOG; count++) {
                TextMessage message = message(session);
                message.setStringProperty("JMSXGroupID", "one");
                producer.send(message);
                if (count % (10 * GROUP_BATCH) == 0) {
                    session.commit();
                }
            }
        }
        return GROUP_BACKLOG;
    }

    private long drainGroup(Session session) throws JMSException {
        try (MessageConsumer consumer = session.createConsumer(session.createQueue(queue))) {
            for (int count = 1; count <= GROUP_BACKLOG; count++) {
                receiveInOrder(consumer, sent.get() - GROUP_BACKLOG + count - 1);
                if (count % GROUP_BATCH == 0) {
                    session.commit();
                }
            }
        }
        return GROUP_BACKLOG;
    }

    /** Each session has a connection of its own. */
    private Session session(int mode) throws JMSException {
        Connection connection = factory.createConnection();
        connections.add(connection);
        connection.setExceptionListener(failure::set);
        connection.start();
        return connection.createSession(mode);
    }

    private void listen(Session session, String selector, Handler handler) throws JMSException {
        session.createConsumer(session.createQueue(queue), selector).setMessageListener(message -> {
            try {
                handler.handle(message);
            } catch (JMSException | RuntimeException e) {
                failure.set(e);
            }
        });
    }

    private TextMessage message(Session session) throws JMSException {
        TextMessage message = session.createTextMessage(TEXT);
        message.setIntProperty(SEQUENCE, sent.getAndIncrement());
        return message;
    }

    private void receiveInOrder(MessageConsumer consumer, int sequence) throws JMSException {
        Message message = consumer.receive(Wait.TIMEOUT.toMillis());
        if (message == null || message.getIntProperty(SEQUENCE) != sequence) {
            throw new IllegalStateException("Message " + sequence + " was expected, but not " + message, failure.get());
        }
        check(message);
    }

    private void check(Message message) throws JMSException {
        int sequence = message.getIntProperty(SEQUENCE);
        boolean isIntact = TEXT.equals(message.getBody(String.class));
        synchronized (seen) {
            if (!isIntact || seen.get(sequence)) {
                throw new IllegalStateException("Message " + sequence + (isIntact ? " has arrived twice" : " has another text"));
            }
            seen.set(sequence);
        }
    }

    private int arrived() {
        synchronized (seen) {
            return seen.cardinality();
        }
    }

    /** Also shows that the asynchronous acknowledgements have taken effect. */
    @Override
    public void close() throws Exception {
        for (Connection connection : connections) {
            connection.close();
        }
        try (Connection connection = factory.createConnection()) {
            connection.start();
            Session session = connection.createSession(Session.AUTO_ACKNOWLEDGE);
            Message left = session.createConsumer(session.createQueue(queue)).receive(EMPTY_MS);
            if (left != null || failure.get() != null) {
                throw new IllegalStateException(left == null ? "A listener has failed" : "The queue still has " + left, failure.get());
            }
        } finally {
            if (factory instanceof AutoCloseable closeable) {
                closeable.close();
            }
        }
    }
}
