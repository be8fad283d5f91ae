package org.milena.broker.handler.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import javax.transaction.xa.XAException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.protocol.schema.XaBranchSchemas.Action;
import org.milena.testing.Wait;

/** Servers that have the same node identifier would roll back each other's branches, each through the broker that it has inside. */
class NamesAcrossBrokersTest {

    @TempDir
    Path dir;

    private final InMemoryMetadataStore store = new InMemoryMetadataStore();

    private EmbeddedBroker start(int id) {
        return EmbeddedBroker.startMember(dir.resolve("node-" + id), store.forAnother(), Map.of("node.id", String.valueOf(id)));
    }

    private static int take(WireClient client, String process) throws IOException {
        return BranchWire.call(client, BranchMessages.request(Action.TAKE_NAME, "crm").set("process", process)).getInt("xa_code");
    }

    private static void awaitTaken(WireClient client, String process) throws IOException {
        Wait.until(process + " has the name", () -> take(client, process) == 0);
    }

    @Test
    void oneProcessAtATimeHasAResourceManagersNameInTheWholeCluster() throws Exception {
        try (EmbeddedBroker one = start(1); EmbeddedBroker two = start(2); WireClient second = new WireClient(two.port())) {
            Wait.until("both brokers are registered", () -> two.broker().metadata().image().brokers().size() >= 2);
            try (WireClient first = new WireClient(one.port())) {
                awaitTaken(first, "p1");
                assertThat(take(second, "p2")).isEqualTo(XAException.XAER_DUPID);
                assertThat(take(second, "p1")).as("the same process may ask any broker").isZero();
                assertThat(take(first, "p1")).isZero();
            }
        }
    }

    @Test
    void aNameIsFreeWhenItsProcessIsGoneFromItsBroker() throws Exception {
        try (EmbeddedBroker one = start(1); EmbeddedBroker two = start(2); WireClient second = new WireClient(two.port())) {
            try (WireClient first = new WireClient(one.port())) {
                awaitTaken(first, "p1");
            }
            awaitTaken(second, "p2");
        }
    }
}
