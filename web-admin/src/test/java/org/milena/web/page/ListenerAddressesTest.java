package org.milena.web.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.access.SecurityConfiguration.ClientAuth;
import org.milena.broker.api.access.SecurityConfiguration.Listener;

/** The overview and the list of brokers name every listener. */
class ListenerAddressesTest {

    @Test
    void listenersAreListedIfThereAreSeveral() {
        Listener open = new Listener("PLAINTEXT", "PLAINTEXT", List.of(), ClientAuth.NONE, null, List.of("a:9092"));
        Listener secure = new Listener("APPS", "SASL_SSL", List.of("PLAIN"), ClientAuth.NONE, null, List.of("a:9093", "b:9093"));

        assertThat(ListenerAddresses.lines(List.of(open))).isEmpty();
        assertThat(ListenerAddresses.lines(List.of(open, secure))).containsExactly("PLAINTEXT: a:9092", "APPS (SASL_SSL): a:9093, b:9093");
    }
}
