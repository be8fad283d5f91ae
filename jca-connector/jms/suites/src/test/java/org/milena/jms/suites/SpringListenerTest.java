package org.milena.jms.suites;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.milena.testing.Wait;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;
import org.springframework.jms.listener.SimpleMessageListenerContainer;
import org.springframework.messaging.handler.annotation.Header;

/** Spring's listener containers: the default one polls with {@code receive}, and the simple one sets a {@code MessageListener}. */
class SpringListenerTest extends SpringFixture {

    private final List<String> received = new CopyOnWriteArrayList<>();

    @Test
    void concurrentConsumersShareAQueue() {
        Set<Session> sessions = ConcurrentHashMap.newKeySet();
        DefaultMessageListenerContainer container = pollingContainer();
        container.setConcurrentConsumers(3);
        start(container, (message, session) -> {
            sessions.add(session);
            Wait.until("three consumers with a message each", () -> sessions.size() >= 3);
            collect(message, session);
        });
        // A consumer may read ahead, so no fixed number of messages is certain to reach all three.
        JmsTemplate sender = template(cachingFactory());
        List<String> sent = new CopyOnWriteArrayList<>();
        Wait.until("three consumers with a message each", () -> {
            String body = "order " + sent.size();
            sender.convertAndSend(body);
            sent.add(body);
            return sessions.size() >= 3;
        });
        awaitInAnyOrder(sent);
    }

    @Test
    void aPollingListenerThatThrowsRollsBack() {
        assertRollsBack(pollingContainer());
    }

    @Test
    void aSimpleListenerThatThrowsRollsBack() {
        assertRollsBack(new SimpleMessageListenerContainer());
    }

    private void assertRollsBack(AbstractMessageListenerContainer container) {
        String output = destination + "Output";
        List<Throwable> errors = new CopyOnWriteArrayList<>();
        container.setSessionTransacted(true);
        container.setErrorHandler(errors::add);
        start(container, (message, session) -> {
            int count = message.getIntProperty("JMSXDeliveryCount");
            received.add(count + " " + message.getJMSRedelivered());
            session.createProducer(session.createQueue(output)).send(session.createTextMessage("attempt " + count));
            if (count < 3) {
                throw new IllegalStateException("attempt " + count);
            }
        });
        template.convertAndSend("order");
        assertThat(template.receiveAndConvert(output)).isEqualTo("attempt 3");
        assertThat(received).containsExactly("1 false", "2 true", "3 true");
        assertThat(errors).extracting(Throwable::getMessage).containsExactly("attempt 1", "attempt 2");
    }

    @Test
    void aSimpleListenerReceivesInOrder() {
        start(new SimpleMessageListenerContainer(), this::collect);
        List<String> sent = send(template(cachingFactory()), 20);
        awaitInAnyOrder(sent);
        assertThat(received).isEqualTo(sent);
    }

    @Test
    void aSharedDurableSubscriptionKeepsMessagesWhileNoContainerRuns() {
        DefaultMessageListenerContainer first = subscribe();
        Wait.until("the subscription", first::isRegisteredWithDestination);
        first.shutdown();

        JmsTemplate publisher = template(cachingFactory());
        publisher.setPubSubDomain(true);
        List<String> sent = send(publisher, 20);
        subscribe();
        subscribe();
        awaitInAnyOrder(sent);
    }

    private DefaultMessageListenerContainer subscribe() {
        DefaultMessageListenerContainer container = pollingContainer();
        container.setSubscriptionShared(true);
        container.setSubscriptionDurable(true);
        container.setSubscriptionName("audit");
        start(container, this::collect);
        return container;
    }

    @Test
    void aContainerContinuesAfterTheBrokerRestarts() {
        DefaultMessageListenerContainer container = pollingContainer();
        container.setRecoveryInterval(100);
        start(container, this::collect);
        template.convertAndSend("before");
        awaitInAnyOrder(List.of("before"));

        restartBroker();
        template.convertAndSend("after");
        // The restart may have lost the acknowledgement of the first message.
        Wait.untilAsserted("the second message", () -> assertThat(received).containsOnly("before", "after"));
    }

    @Test
    void anAnnotatedListenerReplies() throws JMSException {
        DefaultJmsListenerContainerFactory containers = new DefaultJmsListenerContainerFactory();
        containers.setConnectionFactory(factory);
        containers.setReceiveTimeout(100L);
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            context.registerBean("jmsListenerContainerFactory", DefaultJmsListenerContainerFactory.class, () -> containers);
            context.register(Greeter.class);
            context.refresh();

            Message reply = template.sendAndReceive("greetings", session -> {
                Message request = session.createTextMessage("Anna");
                request.setStringProperty("greeting", "Hello");
                request.setJMSCorrelationID("request-1");
                return request;
            });
            assertThat(reply.getBody(String.class)).isEqualTo("Hello, Anna");
            assertThat(reply.getJMSCorrelationID()).isEqualTo("request-1");
        }
    }

    /** Spring sends the listener's result to the request's {@code JMSReplyTo}. */
    @EnableJms
    static class Greeter {
        @JmsListener(destination = "greetings")
        String greet(String name, @Header("greeting") String greeting) {
            return greeting + ", " + name;
        }
    }

    /** The receive timeout is short because a container's shutdown waits for the current receive. */
    private static DefaultMessageListenerContainer pollingContainer() {
        DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
        container.setReceiveTimeout(100);
        return container;
    }

    private void start(AbstractMessageListenerContainer container, SessionAwareMessageListener<Message> listener) {
        container.setConnectionFactory(factory);
        container.setDestinationName(destination);
        container.setMessageListener(listener);
        container.afterPropertiesSet();
        closeAfterTest(container::shutdown);
        container.start();
    }

    private void collect(Message message, Session session) throws JMSException {
        received.add(message.getBody(String.class));
    }

    private static List<String> send(JmsTemplate sender, int count) {
        List<String> bodies = IntStream.range(0, count).mapToObj(i -> "order " + i).toList();
        bodies.forEach(sender::convertAndSend);
        return bodies;
    }

    private void awaitInAnyOrder(List<String> expected) {
        Wait.until("all messages", Wait.TIMEOUT, () -> received.size() >= expected.size(), () -> received);
        assertThat(received).containsExactlyInAnyOrderElementsOf(expected);
    }
}
