package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ejb.EJBException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jboss.as.ejb3.component.EJBComponentUnavailableException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connector.RecordListener;
import org.milena.testing.Wait;

/** Tests deliveries that arrive while the application server is already stopping the bean but has not notified the resource adapter yet. */
@Timeout(120)
class UndeploymentTest {

    @TempDir
    static Path dir;

    private static EmbeddedBroker broker;

    @BeforeAll
    static void start() {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), InboundFixture.BROKER);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    /** The exceptions with which a stopping container refuses a call: WildFly's, Payara's, and Payara's for another bean that the listener calls. */
    enum Refusal {
        WILDFLYS(() -> new EJBComponentUnavailableException("WFLYEJB0421: Invocation cannot proceed as component is shutting down")),
        PAYARAS(() -> thrownIn("org.glassfish.ejb.mdb.MessageBeanContainer", "deliverMessage")),
        OF_A_BEAN_THAT_IT_CALLS(() -> new IllegalStateException("no warehouse", thrownIn("com.sun.ejb.containers.BaseContainer", "preInvoke")));

        private final Supplier<RuntimeException> exception;

        Refusal(Supplier<RuntimeException> exception) {
            this.exception = exception;
        }
    }

    private static EJBException thrownIn(String type, String method) {
        EJBException refusal = new EJBException("the container is not there");
        refusal.setStackTrace(new StackTraceElement[] {new StackTraceElement(type, method, null, 1)});
        return refusal;
    }

    @ParameterizedTest
    @CsvSource({"WILDFLYS,true", "WILDFLYS,false", "PAYARAS,true", "PAYARAS,false", "OF_A_BEAN_THAT_IT_CALLS,true", "OF_A_BEAN_THAT_IT_CALLS,false"})
    void aRefusalDuringUndeploymentIsNotADeliveryAttempt(Refusal refusal, boolean transacted) throws Exception {
        String topic = "stopping-" + refusal + "-" + transacted;
        InboundFixture.topic(broker, topic, 1);
        InboundFixture.send(broker, topic, 0, "a");
        AtomicInteger refused = new AtomicInteger();
        List<String> seen = new CopyOnWriteArrayList<>();
        try (InboundFixture server = new InboundFixture(broker, new RecordActivationSpec(), topic)) {
            server.spec.setDeliveryCountLimit("2");
            server.deploy((RecordListener<String, String>) record -> {
                refused.incrementAndGet();
                throw refusal.exception.get();
            }, transacted);
            Wait.until("five refusals", () -> refused.get() > 4);
            server.undeploy();
            assertThat(InboundFixture.committed(broker, topic, 0).offset()).isZero();
            assertThat(InboundFixture.committed(broker, topic, 0).metadata()).as("attempts").isEmpty();
            server.deploy((RecordListener<String, String>) record -> seen.add(record.value() + "#" + record.deliveryCount()), transacted);
            Wait.until("the first delivery", () -> !seen.isEmpty());
            assertThat(seen).containsExactly("a#1");
        }
    }

    @Test
    void aBeansOwnExceptionIsNotMistakenForUndeployment() {
        assertThat(Endpoints.isStopping(new EJBException("no"))).isFalse();
        assertThat(Endpoints.isStopping(new EJBException("no", new IllegalStateException("why")))).isFalse();
        assertThat(Endpoints.isStopping(null)).isFalse();
    }
}
