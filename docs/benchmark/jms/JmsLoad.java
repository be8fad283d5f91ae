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
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The load of jms.sh, for any provider: {@code JmsLoad FACTORY_CLASS ADDRESS}. The JVM stays warm between measurements. It reads commands of the form
 * {@code #id workload queue numbers...}, and responds with {@code #id key=value...}, or {@code #id err=cause}, as peer/lib.sh expects.
 */
public final class JmsLoad {
    private static final int FILLERS = 4;
    private static final int FILL_BATCH = 1000;
    private static final int GROUP_BACKLOG = 10_000;
    private static final int GROUP_BATCH = 100;

    private final ConnectionFactory factory;
    private final String queue;
    private final Bodies bodies;

    private JmsLoad(ConnectionFactory factory, String queue, int size) {
        this.factory = factory;
        this.queue = queue;
        this.bodies = new Bodies(size);
    }

    public static void main(String[] args) throws Exception {
        PrintStream responses = System.out;
        System.setOut(System.err);
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            String[] words = line.split(" ");
            String result;
            try {
                result = run((ConnectionFactory) Class.forName(args[0]).getConstructor(String.class).newInstance(args[1]), words);
            } catch (Exception | LinkageError e) {
                e.printStackTrace();
                result = "err=" + e.toString().replaceAll("[^\\w.:]+", "_");
            }
            responses.println(words[0] + " " + result);
        }
        System.exit(0);
    }

    private static String run(ConnectionFactory factory, String[] words) throws Exception {
        int[] numbers = Arrays.stream(words).skip(3).mapToInt(Integer::parseInt).toArray();
        JmsLoad load = new JmsLoad(factory, words[2], numbers[0]);
        try {
            return switch (words[1]) {
                case "throughput" -> load.throughput(numbers[1], numbers[2], numbers[3]);
                case "reply" -> load.reply(numbers[1]);
                case "group" -> load.group(numbers[1]);
                case "fill" -> load.fill(numbers[1]);
                case "drain" -> load.drain(numbers[1], numbers[2]);
                default -> throw new IllegalArgumentException("Unknown workload " + words[1]);
            };
        } finally {
            if (factory instanceof AutoCloseable closeable) closeable.close();
        }
    }

    /** The time runs from the first send to the last arrival, so a backlog that the senders leave behind counts. */
    private String throughput(int seconds, int senders, int receiverCount) throws Exception {
        List<Connection> connections = new ArrayList<>();
        String result;
        try (Receivers receivers = new Receivers(senders, bodies)) {
            receivers.start(factory, queue, receiverCount);
            List<Session> sessions = new ArrayList<>();
            List<MessageProducer> producers = new ArrayList<>();
            for (int i = 0; i < senders; i++) {
                connections.add(factory.createConnection());
                sessions.add(connections.get(i).createSession(Session.AUTO_ACKNOWLEDGE));
                producers.add(persistentProducer(sessions.get(i)));
            }
            long begin = System.nanoTime();
            long end = begin + TimeUnit.SECONDS.toNanos(seconds);
            List<Integer> sent = inParallel(IntStream.range(0, senders).<Callable<Integer>>mapToObj(sender -> () -> {
                int count = 0;
                while (System.nanoTime() - end < 0) producers.get(sender).send(message(sessions.get(sender), sender, count++));
                return count;
            }).toList());
            result = rate(sent.stream().mapToLong(Integer::longValue).sum(), receivers.await(sent) - begin);
        } finally {
            for (Connection connection : connections) connection.close();
        }
        requireEmptyQueue();
        return result;
    }

    /** One request at a time. A temporary queue does not survive a restart, so the reply is NON_PERSISTENT. */
    private String reply(int seconds) throws Exception {
        LongStream.Builder times = LongStream.builder();
        long wall;
        try (Connection responder = factory.createConnection(); Connection requester = factory.createConnection()) {
            respond(responder);
            Session session = requester.createSession(Session.AUTO_ACKNOWLEDGE);
            MessageProducer requests = persistentProducer(session);
            TemporaryQueue replyTo = session.createTemporaryQueue();
            MessageConsumer replies = session.createConsumer(replyTo);
            requester.start();
            long begin = System.nanoTime();
            for (int i = 0; System.nanoTime() - begin < TimeUnit.SECONDS.toNanos(seconds); i++) {
                TextMessage request = message(session, 0, i);
                request.setJMSReplyTo(replyTo);
                long sent = System.nanoTime();
                requests.send(request);
                TextMessage reply = (TextMessage) replies.receive(60_000);
                times.add(System.nanoTime() - sent);
                if (reply == null || !request.getJMSMessageID().equals(reply.getJMSCorrelationID()) || !bodies.get(0, i).equals(reply.getText())) {
                    throw new IllegalStateException("Request " + i + " got " + (reply == null ? "no reply" : "a wrong reply"));
                }
            }
            wall = System.nanoTime() - begin;
        }
        requireEmptyQueue();
        long[] sorted = times.build().sorted().toArray();
        return rate(sorted.length, wall) + " p50=" + sorted[sorted.length / 2] / 1000 + " p99=" + sorted[(int) (sorted.length * 0.99)] / 1000;
    }

    private void respond(Connection connection) throws JMSException {
        Session session = connection.createSession(Session.AUTO_ACKNOWLEDGE);
        MessageProducer replies = session.createProducer(null);
        replies.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        session.createConsumer(session.createQueue(queue)).setMessageListener(request -> {
            try {
                TextMessage reply = session.createTextMessage(((TextMessage) request).getText());
                reply.setJMSCorrelationID(request.getJMSMessageID());
                replies.send(request.getJMSReplyTo(), reply);
            } catch (JMSException e) {
                e.printStackTrace(); // the requester fails for lack of the reply
            }
        });
        connection.start();
    }

    /** Fills and drains in turn. Only the drains are timed. */
    private String group(int seconds) throws JMSException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        long nanos = 0;
        int count = 0;
        try (Connection connection = factory.createConnection()) {
            connection.start();
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            for (; System.nanoTime() - end < 0; count += GROUP_BACKLOG) {
                fillGroup(session, count);
                long begin = System.nanoTime();
                drainGroup(session, count);
                nanos += System.nanoTime() - begin;
            }
        }
        requireEmptyQueue();
        return rate(count, nanos);
    }

    private void fillGroup(Session session, int first) throws JMSException {
        try (MessageProducer producer = persistentProducer(session)) {
            for (int i = 0; i < GROUP_BACKLOG; i++) {
                TextMessage message = message(session, 0, first + i);
                message.setStringProperty("JMSXGroupID", "one");
                producer.send(message);
                if ((i + 1) % FILL_BATCH == 0) session.commit();
            }
        }
    }

    private void drainGroup(Session session, int first) throws JMSException {
        try (MessageConsumer consumer = session.createConsumer(session.createQueue(queue))) {
            for (int i = 0; i < GROUP_BACKLOG; i++) {
                TextMessage message = (TextMessage) consumer.receive(60_000);
                if (message == null || message.getIntProperty("sequence") != first + i || !bodies.get(0, first + i).equals(message.getText())) {
                    throw new IllegalStateException("Message " + (first + i) + " is not the next one of the group");
                }
                if ((i + 1) % GROUP_BATCH == 0) session.commit();
            }
        }
    }

    private String fill(int messages) throws Exception {
        List<Integer> shares = shares(messages);
        long begin = System.nanoTime();
        inParallel(IntStream.range(0, FILLERS).<Callable<Integer>>mapToObj(sender -> () -> {
            try (Connection connection = factory.createConnection()) {
                Session session = connection.createSession(Session.SESSION_TRANSACTED);
                MessageProducer producer = persistentProducer(session);
                for (int i = 0; i < shares.get(sender); i++) {
                    producer.send(message(session, sender, i));
                    if ((i + 1) % FILL_BATCH == 0) session.commit();
                }
                session.commit();
            }
            return shares.get(sender);
        }).toList());
        return rate(messages, System.nanoTime() - begin);
    }

    /** The time includes connecting, because a provider may read ahead as soon as a consumer exists. */
    private String drain(int messages, int receiverCount) throws Exception {
        String result;
        try (Receivers receivers = new Receivers(FILLERS, bodies)) {
            long begin = System.nanoTime();
            receivers.start(factory, queue, receiverCount);
            result = rate(messages, receivers.await(shares(messages)) - begin);
        }
        requireEmptyQueue();
        return result;
    }

    private static List<Integer> shares(int messages) {
        return IntStream.range(0, FILLERS).mapToObj(sender -> (messages + sender) / FILLERS).toList();
    }

    /** Shows that the asynchronous acknowledgements took effect. */
    private void requireEmptyQueue() throws JMSException {
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession(Session.AUTO_ACKNOWLEDGE);
            connection.start();
            Message left = session.createConsumer(session.createQueue(queue)).receive(300);
            if (left != null) throw new IllegalStateException("Message " + left.getIntProperty("sequence") + " was delivered again");
        }
    }

    private MessageProducer persistentProducer(Session session) throws JMSException {
        MessageProducer producer = session.createProducer(session.createQueue(queue));
        producer.setDeliveryMode(DeliveryMode.PERSISTENT);
        return producer;
    }

    private TextMessage message(Session session, int sender, int sequence) throws JMSException {
        TextMessage message = session.createTextMessage(bodies.get(sender, sequence));
        message.setIntProperty("sender", sender);
        message.setIntProperty("sequence", sequence);
        return message;
    }

    private static List<Integer> inParallel(List<Callable<Integer>> tasks) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(tasks.size());
        try {
            List<Integer> results = new ArrayList<>();
            for (Future<Integer> result : threads.invokeAll(tasks)) results.add(result.get());
            return results;
        } finally {
            threads.shutdown();
        }
    }

    private static String rate(long messages, long nanos) {
        return String.format(Locale.ROOT, "recs=%d wall=%.2f rate=%.0f", messages, nanos / 1e9, messages * 1e9 / nanos);
    }
}
