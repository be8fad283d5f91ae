package org.milena.broker.operation.jms;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.protocol.jms.JmsNames;
import org.milena.protocol.jms.SubscriptionId;

/** How the names of JMS destinations and subscriptions are found in a text. */
class DisplayNamesTest {

    @ParameterizedTest
    @ValueSource(strings = {"jms/orders", "주문 $1 \\", "a--u002Fb", "😀", "<b>", "plain"})
    void aDestinationIsShownAsItsUserWroteIt(String name) {
        String topic = JmsNames.topic(true, name);

        assertThat(DisplayNames.in(topic)).isEqualTo(name);
        assertThat(DisplayNames.in("Partition " + topic + "-0 (" + topic + ".DLT).")).isEqualTo("Partition " + name + "-0 (" + name + ".DLT).");
    }

    @Test
    void aTypedNameIsEscapedUnlessItIsATopicName() {
        assertThat(DisplayNames.topicOf("jms/orders")).isEqualTo("jms--u002Forders");
        assertThat(DisplayNames.topicOf("jms--u002Forders")).isEqualTo("jms--u002Forders");
        assertThat(DisplayNames.topicOf("/".repeat(100))).isEqualTo("/".repeat(100));
    }

    @Test
    void aSubscriptionIsShownWithItsClientId() {
        String owned = new SubscriptionId("shop 1", "price list", true).groupId();
        String shared = new SubscriptionId(null, "price list", false).groupId();

        assertThat(DisplayNames.in("Groups " + owned + ", " + shared + ".")).isEqualTo("Groups shop 1:price list, price list.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a--u0041", "a--u002f", "a--user", "100%20", "a:jms-client", "a:jms-durable:%41"})
    void otherTextIsKept(String text) {
        assertThat(DisplayNames.in(text)).isEqualTo(text);
    }
}
