package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connector.DeadLetter;
import org.milena.connector.RecordListener;
import org.milena.testing.Wait;

/** The classes of exceptions that a bean can name. */
class FailureRulesTest {

    private static FailureRules rules(String deadLetterOn, String outageOn, String retryOn) {
        RecordActivationSpec spec = new RecordActivationSpec();
        spec.setDeadLetterOn(deadLetterOn);
        spec.setOutageOn(outageOn);
        spec.setRetryOn(retryOn);
        return FailureRules.of(spec, FailureRulesTest.class.getClassLoader());
    }

    @Test
    void theNearestSuperclassAndThenTheMostCautiousRuleDecide() {
        FailureRules rules = rules("java.lang.RuntimeException, java.lang.NumberFormatException", "java.net.SocketException",
                "java.lang.IllegalArgumentException");
        ConnectException refused = new ConnectException();

        assertThat(rules.isFinal(new Exception(new NullPointerException()))).isTrue();
        assertThat(rules.isFinal(new NumberFormatException())).isTrue();
        assertThat(rules.isFinal(new IllegalArgumentException())).isFalse();
        assertThat(rules.isFinal(new IllegalStateException(new IllegalArgumentException()))).isFalse();
        assertThat(rules.isFinal(new UncheckedIOException(refused))).isFalse();
        assertThat(rules.outage(new UncheckedIOException(refused))).isSameAs(refused);
        assertThat(rules.outage(new NullPointerException())).isNull();
    }

    @Test
    void anUnavailableDatabaseIsAnOutageWhateverTheRulesSay() {
        SQLException down = new SQLException("Connection refused", "08001");
        FailureRules rules = rules("java.lang.Exception", null, null);

        assertThat(rules.isFinal(new IllegalStateException(down))).isFalse();
        assertThat(rules.outage(new IllegalStateException(down))).isSameAs(down);
    }

    @Test
    void aNameMustBeOneExceptionClassWithOneRule() {
        assertThatThrownBy(() -> rules("IllegalStateException", null, null)).hasMessageContainingAll("deadLetterOn", "Use its full name");
        assertThatThrownBy(() -> rules(null, "java.lang.String", null)).hasMessageContaining("no exception class");
        assertThatThrownBy(() -> rules("java.lang.Error", null, "java.lang.Error")).hasMessageContaining("in only one of");
    }

    @Test
    void aBeanDeadLettersAtOnceInBothKindsOfGroup(@TempDir Path directory) throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.start(directory, new InMemoryMetadataStore(), QueueFixture.brokerConfig())) {
            for (String type : List.of("consumer", "share")) {
                InboundFixture.topic(broker, type, 1);
                InboundFixture.topic(broker, type + ".DLT", 1);
                InboundFixture.send(broker, type, 0, "invalid", "flaky");
                List<String> calls = new CopyOnWriteArrayList<>();
                try (InboundFixture fixture = new InboundFixture(broker, new RecordActivationSpec(), type)) {
                    fixture.spec.setGroupType(type);
                    fixture.spec.setDeadLetterOn(IllegalArgumentException.class.getName());
                    fixture.deploy((RecordListener<String, String>) record -> {
                        calls.add(record.value() + record.deliveryCount());
                        if (record.deliveryCount() == 1) {
                            throw record.value().equals("invalid") ? new NumberFormatException() : new IllegalStateException();
                        }
                    }, true);

                    assertThat(InboundFixture.header(InboundFixture.read(broker, type + ".DLT", 1).get(0), DeadLetter.ATTEMPTS)).isEqualTo("1");
                    Wait.until("the retry", () -> calls.contains("flaky2"));
                    assertThat(calls).containsExactlyInAnyOrder("invalid1", "flaky1", "flaky2");
                }
            }
        }
    }
}
