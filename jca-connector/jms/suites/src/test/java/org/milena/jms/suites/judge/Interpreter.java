package org.milena.jms.suites.judge;

import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.transaction.xa.XAException;
import org.milena.jms.suites.judge.Note.Timing;
import org.milena.jms.suites.judge.Program.Line;
import org.milena.jms.suites.judge.Step.Ending;
import org.milena.jms.suites.judge.Step.Mode;
import org.milena.jms.suites.judge.Step.Target;
import org.milena.testing.Wait;

/**
 * Runs a program on a provider, in one thread and one connection, besides that of foreign messages. It waits only for messages that the model
 * expects. Where none is expected it calls {@code receiveNoWait}, so a slow machine can hide a surplus message from that step, but cannot
 * fail it.
 */
final class Interpreter {

    private static final long HOUR_MS = Duration.ofHours(1).toMillis();
    private static final long BRIEF_DELAY_MS = 40;

    /** The first line whose result was not the predicted one. */
    record Difference(Program program, int index, String actual, Throwable thrown) {

        @Override
        public String toString() {
            return program.listing(index + 1) + "\nbut the last step gave " + actual;
        }
    }

    private final Provider provider;
    private final Names names;
    private final Connection connection;
    private final Duration patience;
    /** For the steps that name no session. */
    private final Session inspector;
    private final Session foreign;
    private final Map<Session, Branches> branches = new HashMap<>();
    private final Map<Integer, Session> sessions = new HashMap<>();
    private final Map<Integer, MessageConsumer> consumers = new HashMap<>();
    private final Map<Integer, Session> sessionsOfConsumers = new HashMap<>();
    private final Map<Session, Message> lastReceived = new HashMap<>();

    private Interpreter(Provider provider, Names names, Connection connection, Session foreign, Duration patience) throws JMSException {
        this.foreign = foreign;
        this.provider = provider;
        this.names = names;
        this.connection = connection;
        this.patience = patience;
        this.inspector = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
    }

    /** @param patience how long to wait for what must happen */
    static Optional<Difference> run(Provider provider, Program program, Duration patience) throws Exception {
        Names names = Names.fresh();
        provider.prepare(names, program);
        boolean usesXa = program.lines().stream().anyMatch(line -> line.step() instanceof Step.OpenSession open && open.mode() == Mode.XA);
        try (Connection connection = usesXa ? provider.xaFactory().createXAConnection() : provider.factory().createConnection();
             Connection other = provider.factory().createConnection()) {
            connection.setClientID(names.clientId());
            connection.start();
            return new Interpreter(provider, names, connection, other.createSession(), patience).run(program);
        } finally {
            provider.cleanUp(names);
        }
    }

    private Optional<Difference> run(Program program) {
        for (int index = 0; index < program.lines().size(); index++) {
            Line line = program.lines().get(index);
            try {
                List<String> seen = execute(line);
                List<String> actual = line.ordered() ? seen : seen.stream().sorted().toList();
                if (!actual.equals(line.expected())) {
                    return Optional.of(new Difference(program, index, actual.toString(), null));
                }
                provider.settle(names, line, line.step() instanceof Step.Receive receive ? sessionsOfConsumers.get(receive.consumer()) : inspector,
                        patience);
            } catch (Exception | AssertionError e) {
                return Optional.of(new Difference(program, index, e.toString(), e));
            }
        }
        return Optional.empty();
    }

    /** Returns the messages that the step has seen. */
    private List<String> execute(Line line) throws JMSException, XAException {
        Step step = line.step();
        if (step instanceof Step.Receive receive) {
            return receive(receive, !line.expected().isEmpty());
        } else if (step instanceof Step.Browse browse) {
            return browse(browse);
        } else if (step instanceof Step.Empty empty) {
            return empty(empty, line.expected().size());
        } else if (step instanceof Step.OpenSession open) {
            sessions.put(open.session(), openSession(open.mode()));
        } else if (step instanceof Step.End end) {
            end(sessions.get(end.session()), end.ending());
        } else if (step instanceof Step.Send send) {
            send(send.note().isForeign() ? foreign : sessions.get(send.session()), send.target(), send.note());
        } else if (step instanceof Step.OpenConsumer open) {
            consumers.put(open.consumer(), openConsumer(open));
            sessionsOfConsumers.put(open.consumer(), sessions.get(open.session()));
        } else if (step instanceof Step.CloseConsumer close) {
            consumers.get(close.consumer()).close();
        } else {
            inspector.unsubscribe(names.subscription(((Step.Unsubscribe) step).subscription()));
        }
        return List.of();
    }

    private Session openSession(Mode mode) throws JMSException, XAException {
        if (mode != Mode.XA) {
            return connection.createSession(mode.isTransacted(), mode.value);
        }
        XASession session = ((XAConnection) connection).createXASession();
        branches.put(session, new Branches(session));
        return session;
    }

    private void end(Session session, Ending ending) throws JMSException, XAException {
        if (branches.containsKey(session)) {
            branches.get(session).end(ending);
            return;
        }
        switch (ending) {
            case COMMIT -> session.commit();
            case ROLLBACK -> session.rollback();
            case ACKNOWLEDGE -> lastReceived.get(session).acknowledge();
            case RECOVER -> session.recover();
            case CLOSE -> session.close();
        }
    }

    private void send(Session session, Target target, Note note) throws JMSException {
        Message message = session.createTextMessage("m" + note.number());
        if (note.group() != null) {
            message.setStringProperty("JMSXGroupID", note.group());
        }
        if (note.color() != null) {
            message.setStringProperty("color", note.color());
        }
        long timeToLiveMs = switch (note.timing()) {
            case EXPIRED -> 1;
            case LIVES_AN_HOUR -> HOUR_MS;
            default -> Message.DEFAULT_TIME_TO_LIVE;
        };
        try (MessageProducer producer = session.createProducer(destination(target))) {
            if (note.isDelayed()) {
                producer.setDeliveryDelay(note.timing() == Timing.DELAYED_BRIEFLY ? BRIEF_DELAY_MS : HOUR_MS);
            }
            producer.send(message, DeliveryMode.PERSISTENT, note.priority(), timeToLiveMs);
        }
        if (note.isExpired()) {
            Wait.until("the message to expire", () -> System.currentTimeMillis() > message.getJMSExpiration());
        }
    }

    private MessageConsumer openConsumer(Step.OpenConsumer open) throws JMSException {
        Session session = sessions.get(open.session());
        Destination destination = destination(open.source().target);
        String selector = open.filter().selector();
        boolean noLocal = open.filter().noLocal();
        return switch (open.source()) {
            case DURABLE -> session.createDurableConsumer((Topic) destination, names.subscription(open.source()), selector, noLocal);
            case SHARED_DURABLE -> session.createSharedDurableConsumer((Topic) destination, names.subscription(open.source()), selector);
            case SHARED -> session.createSharedConsumer((Topic) destination, names.subscription(open.source()), selector);
            default -> session.createConsumer(destination, selector, noLocal);
        };
    }

    private List<String> receive(Step.Receive receive, boolean expected) throws JMSException {
        MessageConsumer consumer = consumers.get(receive.consumer());
        boolean waits = expected && !(receive.noWait() && provider.receivesWithoutWaiting());
        Message message = waits ? consumer.receive(patience.toMillis()) : consumer.receiveNoWait();
        if (message == null) {
            return List.of();
        }
        lastReceived.put(sessionsOfConsumers.get(receive.consumer()), message);
        String delivery = Program.delivery(message.getBody(String.class), message.getJMSRedelivered(), message.getIntProperty("JMSXDeliveryCount"));
        return List.of(message.getJMSDeliveryTime() > System.currentTimeMillis() ? delivery + " before its delivery time" : delivery);
    }

    private List<String> browse(Step.Browse browse) throws JMSException {
        List<String> bodies = new ArrayList<>();
        try (QueueBrowser browser = inspector.createBrowser(inspector.createQueue(names.of(browse.queue().target)), browse.filter().selector())) {
            for (Enumeration<?> messages = browser.getEnumeration(); messages.hasMoreElements();) {
                bodies.add(((Message) messages.nextElement()).getBody(String.class));
            }
        }
        return bodies;
    }

    private List<String> empty(Step.Empty empty, int expected) throws JMSException {
        List<String> bodies = new ArrayList<>();
        try (MessageConsumer consumer = inspector.createConsumer(inspector.createQueue(names.of(empty.bin(), empty.target())))) {
            while (true) {
                Message message = bodies.size() < expected ? consumer.receive(patience.toMillis()) : consumer.receiveNoWait();
                if (message == null) {
                    return bodies;
                }
                bodies.add(message.getBody(String.class));
            }
        }
    }

    private Destination destination(Target target) throws JMSException {
        return target == Target.TOPIC ? inspector.createTopic(names.of(target)) : inspector.createQueue(names.of(target));
    }
}
