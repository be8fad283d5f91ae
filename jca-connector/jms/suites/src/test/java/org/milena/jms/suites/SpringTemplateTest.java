package org.milena.jms.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TemporaryQueue;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.milena.testing.Wait;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** Spring's {@code JmsTemplate}, alone and with {@code JmsTransactionManager}. Without a caching factory, each operation opens a connection. */
class SpringTemplateTest extends SpringFixture {

    @Test
    void convertsEachKindOfBody() {
        assertRoundTrips(template);
    }

    @Test
    void convertsEachKindOfBodyOnCachedSessions() {
        assertRoundTrips(template(cachingFactory()));
    }

    private static void assertRoundTrips(JmsTemplate jms) {
        List<Object> bodies = List.of("Grüße", new byte[] {0, -1, 2}, Map.of("count", 3, "total", 4L, "item", "tea"), new ArrayList<>(List.of(1, 2)));
        bodies.forEach(jms::convertAndSend);
        for (Object body : bodies) {
            assertThat(jms.receiveAndConvert()).isEqualTo(body);
        }
    }

    @Test
    void aReceiveThatTimedOutTakesNoLaterMessage() {
        JmsTemplate impatient = template(factory);
        impatient.setReceiveTimeout(50);
        assertThat(impatient.receive()).isNull();
        template.convertAndSend("later");
        assertThat(template.receiveAndConvert()).isEqualTo("later");
    }

    @Test
    void aReceiveWithoutWaitingFindsAStoredMessage() {
        template.setReceiveTimeout(JmsTemplate.RECEIVE_TIMEOUT_NO_WAIT);
        assertThat(template.receive()).isNull();
        template.convertAndSend("stored");
        assertThat(template.receiveAndConvert()).isEqualTo("stored");
        assertThat(template.receive()).isNull();
    }

    @Test
    void aSelectorLeavesTheOtherMessages() throws JMSException {
        sendColours("red", "green", "blue");
        assertThat(template.receiveSelectedAndConvert("colour = 'green'")).isEqualTo("green");
        for (String colour : List.of("red", "blue")) {
            Message message = template.receive();
            assertThat(message.getBody(String.class)).isEqualTo(colour);
            assertThat(message.getJMSRedelivered()).isFalse();
        }
    }

    @Test
    void aBrowserShowsTheMessagesThatWereNotConsumed() {
        sendColours("red", "green", "blue");
        assertThat(browse(null)).containsExactly("red", "green", "blue");
        assertThat(browse("colour LIKE '%e_'")).containsExactly("red", "green");
        assertThat(template.receiveAndConvert()).isEqualTo("red");
        Wait.untilAsserted("the acknowledgement", () -> assertThat(browse(null)).containsExactly("green", "blue"));
    }

    @Test
    void aReplyArrivesOnATemporaryQueue() throws Exception {
        FutureTask<Message> reply = new FutureTask<>(() -> template.sendAndReceive(session -> session.createTextMessage("ping")));
        new Thread(reply, "requester").start();
        Message request = template.receive();
        assertThat(request.getJMSReplyTo()).isInstanceOf(TemporaryQueue.class);
        template.convertAndSend(request.getJMSReplyTo(), request.getBody(String.class) + " pong");
        assertThat(reply.get().getBody(String.class)).isEqualTo("ping pong");
    }

    @Test
    void aTransactionCommitsOrRollsBackAReceiveAndASendTogether() {
        TransactionTemplate transaction = new TransactionTemplate(new JmsTransactionManager(factory));
        String output = destination + "Output";
        template.convertAndSend("order");
        transaction.executeWithoutResult(status -> {
            template.convertAndSend(output, template.receiveAndConvert() + " rolled back");
            status.setRollbackOnly();
        });
        transaction.executeWithoutResult(status -> template.convertAndSend(output, template.receiveAndConvert() + " committed"));

        assertThat(template.receiveAndConvert(output)).isEqualTo("order committed");
        template.convertAndSend("next order");
        assertThat(template.receiveAndConvert()).isEqualTo("next order");
    }

    private void sendColours(String... colours) {
        for (String colour : colours) {
            template.convertAndSend((Object) colour, message -> {
                message.setStringProperty("colour", colour);
                return message;
            });
        }
    }

    private List<String> browse(String selector) {
        return template.browseSelected(destination, selector, (session, browser) -> {
            List<String> bodies = new ArrayList<>();
            for (Enumeration<?> messages = browser.getEnumeration(); messages.hasMoreElements();) {
                bodies.add(((Message) messages.nextElement()).getBody(String.class));
            }
            return bodies;
        });
    }

    @Test
    void aPoolCanClearASessionsListenerButNotSetOne() {
        template.execute(session -> {
            session.setMessageListener(null);
            assertThatThrownBy(() -> session.setMessageListener(message -> { })).hasMessageContaining("Set it on a consumer");
            return null;
        });
    }
}
