package org.milena.tests.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.LongRun;
import org.milena.testing.Wait;
import org.milena.testing.process.Jdks;
import org.milena.tests.server.PayaraMicro;

/** The store on Payara Micro 7 (Jakarta EE 11), whose contexts differ from Payara 6's. That server takes no EAR, so the broker is in this JVM. */
@LongRun
@EnabledIfSystemProperty(named = "milena.test.server", matches = "payara", disabledReason = "it runs once, with Payara's tests")
class StoreOnPayaraMicroIT {

    @Test
    void listenersAndSendersShareTheTransactionOfTheDatabase(@TempDir Path data) throws Exception {
        Optional<Path> jdk = Jdks.jdk25();
        Assumptions.assumeTrue(jdk.isPresent(), "SKIPPED: no JDK 25 found; set JDK25_HOME");
        try (EmbeddedBroker broker = EmbeddedBroker.start(data);
             PayaraMicro server = new PayaraMicro(jdk.orElseThrow(), Map.of("milena.connector.bootstrap.servers", broker.bootstrap(),
                     "milena.connector.server.name", "micro"));
             StoreClient store = new StoreClient(server::get, broker.bootstrap())) {
            server.deploy(StoreArchive.store("java:comp/DefaultDataSource"));
            List<String> values = new ArrayList<>(store.sendAll("store-jobs", "twice-job", 8));
            values.addAll(store.sendAll("store-entries", "twice-entry", 8));
            store.assertBookedOnce("twice", values);

            assertThat(store.get("place/thrown/throw")).contains("Refused");
            assertThat(store.get("place/kept/plain")).isEqualTo("placed");
            store.get("pay/kept");

            Wait.forValue("the payment", () -> store.get("purchases"), "kept:1"::equals);
            assertThat(store.awaitValues("store-purchases", List.of("{\"id\":\"kept\",\"payments\":0}"))).hasSize(1);
        }
    }
}
