package org.milena.jms.suites;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.milena.jms.MilenaConnectionFactory;
import org.milena.testing.Wait;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.connection.SingleConnectionFactory;

/** Pools, health checks and connections during and after an outage. */
class SpringOutageTest extends SpringFixture {

    /** What Spring Boot's health indicator does. */
    private static boolean isHealthy(ConnectionFactory connections) {
        try (Connection connection = connections.createConnection()) {
            connection.start();
            return connection.getMetaData().getJMSProviderName() != null;
        } catch (JMSException e) {
            return false;
        }
    }

    /** The factory's timeout is so short that any call can fail on a busy machine. */
    private static <T> T retried(Callable<T> call) {
        return Wait.forValue("a call to succeed", () -> {
            try {
                return call.call();
            } catch (JMSException e) {
                return null;
            }
        }, result -> result != null);
    }

    private Connection connect() throws JMSException {
        Connection connection = retried(factory::createConnection);
        closeAfterTest(connection);
        connection.start();
        return connection;
    }

    @Test
    void anOutageIsNoticedAndEverythingWorksAfterIt() throws Exception {
        factory.setClientProperties(Map.of("delivery.timeout.ms", "2000"));
        CachingConnectionFactory caching = cachingFactory();
        SingleConnectionFactory withoutListener = new SingleConnectionFactory(factory);
        closeAfterTest(withoutListener::destroy);
        Wait.until("healthy pools", () -> isHealthy(caching) && isHealthy(withoutListener));

        List<JMSException> senderFailures = new CopyOnWriteArrayList<>();
        Connection sender = connect();
        sender.setExceptionListener(senderFailures::add);
        Session sending = sender.createSession();

        List<Message> received = new CopyOnWriteArrayList<>();
        List<JMSException> listenerFailures = new CopyOnWriteArrayList<>();
        Connection listener = connect();
        Session listening = listener.createSession();
        retried(() -> listening.createConsumer(listening.createTopic(destination))).setMessageListener(received::add);
        listener.setExceptionListener(listenerFailures::add);

        MilenaConnectionFactory patient = new MilenaConnectionFactory(factory.getBootstrapServers());
        patient.setClientProperties(Map.of("delivery.timeout.ms", "600000"));
        closeAfterTest(patient);
        FutureTask<Boolean> firstConnection = new FutureTask<>(() -> isHealthy(patient));
        withoutBroker(() -> {
            new Thread(firstConnection).start();
            Wait.until("the ExceptionListener", () -> !senderFailures.isEmpty());
            Wait.until("unhealthy pools", () -> !isHealthy(caching) && !isHealthy(withoutListener));
            assertThat(firstConnection).isNotDone();
        });

        assertThat(firstConnection).succeedsWithin(Wait.TIMEOUT).isEqualTo(true);
        Wait.until("healthy pools", () -> isHealthy(caching) && isHealthy(withoutListener));
        retried(() -> {
            sending.createProducer(sending.createTopic(destination)).send(sending.createMessage());
            return true;
        });
        Wait.until("the message", () -> !received.isEmpty());
        assertThat(senderFailures.get(0)).hasMessageContainingAll("No broker could be reached within 2000 ms", "stays open");
        assertThat(listenerFailures).isEmpty();
    }
}
