package org.milena.jms.ra;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the switch command learns from the adapter without a broker, and what Payara's descriptor adds to a bean. */
class SwitchChecksTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "PreAcknowledge         | true            | activation property preAcknowledge",
        "messageSelector        | XPATH '/a'      | messageSelector is invalid",
        "messageSelector        | AMQPriority > 4 | does not set AMQPriority",
        "subscriptionDurability | Durable         | subscriptionName must be set"})
    void aBeanIsCheckedWithoutItsDestination(String property, String value, String objection) throws Exception {
        assertThat(SwitchChecks.bean(Map.of("destinationType", "jakarta.jms.Topic", property, value)).orElseThrow()).contains(objection);
    }

    @Test
    void onlyWhatMilenaLacksIsReported() throws Exception {
        Map<String, String> properties = Map.of("clientID", "shop", "destination", "jms/unbound", "consumerWindowSize", "0");
        assertThat(SwitchChecks.bean(properties)).isEmpty();
        assertThat(SwitchChecks.unknownProperties(properties)).containsExactly("consumerWindowSize");
        assertThat(SwitchChecks.destination(true, "jms/orders")).isEmpty();
        assertThat(SwitchChecks.destination(true, "__orders").orElseThrow()).contains("reserved");
        assertThat(SwitchChecks.destination(false, "news.#").orElseThrow()).contains("wildcards");
        assertThat(SwitchChecks.messageProperty("_AMQ_GROUP_ID")).isEmpty();
        assertThat(SwitchChecks.messageProperty("_AMQ_DUPL_ID")).isPresent();
        assertThat(SwitchChecks.messageProperty("_AMQ_ORIG_ADDRESS")).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"1, , 1", "1, 15, 1", "50, , 50", "50, 4, 4", "32, , 15", "32, 40, 32"})
    void payarasPoolLimitsTheSessions(int poolSize, String maxSession, int expected) {
        JmsActivationSpec spec = new JmsActivationSpec();
        spec.setMaxSession(maxSession);
        spec.complete(new PayaraBean(null, null, null, poolSize));
        assertThat(spec.limits().concurrency()).isEqualTo(expected);
    }

    @Test
    void payarasDescriptorNamesTheDestinationAndTheSubscription() {
        FakeNaming.BOUND.put("jms/described", FakeContainer.proxy(jakarta.jms.Topic.class, (method, arguments) -> "described"));
        JmsActivationSpec spec = new JmsActivationSpec();
        spec.setSubscriptionDurability("Durable");
        spec.complete(new PayaraBean("jms/described", "archive", null, 1));
        assertThat(spec.queue(Object.class, Map.of())).extracting("topic", "groupId").containsExactly("described", "archive:jms-durable");
    }
}
