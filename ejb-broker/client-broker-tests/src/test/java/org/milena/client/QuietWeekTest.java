package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.transaction.xa.Xid;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.time.BrokerClock;
import org.milena.connector.OutboundRecord;
import org.milena.testing.Wait;

/** Nothing is sent for longer than a broker remembers who sent. */
@Timeout(120)
class QuietWeekTest {

    @TempDir
    Path dir;

    private final AtomicLong daysPassed = new AtomicLong();
    private final BrokerClock brokersClock = new BrokerClock() {
        @Override
        public long millis() {
            return System.currentTimeMillis() + TimeUnit.DAYS.toMillis(daysPassed.get());
        }

        @Override
        public long nanoTime() {
            return System.nanoTime() + TimeUnit.DAYS.toNanos(daysPassed.get());
        }
    };

    @Test
    void branchesAfterItAreCommitted() throws Exception {
        Map<String, String> settings = Map.of("transaction.remove.expired.transaction.cleanup.interval.ms", "50");
        ResourceManager manager = new ResourceManager(new ServerProcess("rm", "p"), "i",
                () -> System.nanoTime() + TimeUnit.DAYS.toNanos(daysPassed.get()));
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), settings, Thread::new, brokersClock);
                Cluster cluster = new Cluster(Way.IN_VM.to(broker), ClientConfig.DEFAULT); Admin admin = Admin.create(broker.properties())) {
            List<String> before = threeAtATime(manager, cluster);
            Wait.until("the transactional ids expire", () -> { // the last markers may be written after the first week
                daysPassed.addAndGet(8);
                return admin.listTransactions().all().get().isEmpty();
            });
            assertThat(threeAtATime(manager, cluster)).as("transactional ids").isEqualTo(before);
        }
    }

    /** @return the transactional ids */
    private static List<String> threeAtATime(ResourceManager manager, Cluster cluster) throws Exception {
        List<Xid> xids = Stream.generate(ResourceManagerTest::xid).limit(3).toList();
        for (Xid xid : xids) {
            manager.begin(cluster, xid, 60_000).send(List.of(OutboundRecord.to("t").partition(0).value("v")));
        }
        List<String> ids = new ArrayList<>();
        for (Xid xid : xids) {
            ids.add(manager.join(xid).name().transactionalId());
            manager.commit(cluster, xid, true);
        }
        return ids;
    }
}
