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
import org.milena.protocol.message.BranchAction;
import org.milena.testing.Wait;

/**
 * Tests that a resource manager name is exclusive across brokers. Application servers with the same XA node name would otherwise roll back each
 * other's branches, each through its own embedded broker.
 */
class NamesAcrossBrokersTest {

    @TempDir
    Path dir;

    private final InMemoryMetadataStore store = new InMemoryMetadataStore();

    private EmbeddedBroker start(int id) {
        return EmbeddedBroker.startMember(dir.resolve("node-" + id), store.forAnother(), Map.of("node.id", String.valueOf(id)));
    }

    private static int acquireName(WireClient client, String process) throws IOException {
        return BranchWire.call(client, BranchMessages.request(BranchAction.TAKE_NAME, "crm").setProcess(process)).xaCode();
    }

    private static void awaitName(WireClient client, String process) throws IOException {
        Wait.until(process + " has the name", () -> acquireName(client, process) == 0);
    }

    @Test
    void onlyOneProcessInTheClusterHoldsAResourceManagerName() throws Exception {
        try (EmbeddedBroker one = start(1); EmbeddedBroker two = start(2); WireClient second = new WireClient(two.port())) {
            Wait.until("both brokers are registered", () -> two.broker().metadata().image().brokers().size() >= 2);
            try (WireClient first = new WireClient(one.port())) {
                awaitName(first, "p1");
                assertThat(acquireName(second, "p2")).isEqualTo(XAException.XAER_DUPID);
                assertThat(acquireName(second, "p1")).as("the same process may use any broker").isZero();
                assertThat(acquireName(first, "p1")).isZero();
            }
        }
    }

    @Test
    void aNameIsReleasedWhenItsProcessDisconnects() throws Exception {
        try (EmbeddedBroker one = start(1); EmbeddedBroker two = start(2); WireClient second = new WireClient(two.port())) {
            try (WireClient first = new WireClient(one.port())) {
                awaitName(first, "p1");
            }
            awaitName(second, "p2");
        }
    }
}
