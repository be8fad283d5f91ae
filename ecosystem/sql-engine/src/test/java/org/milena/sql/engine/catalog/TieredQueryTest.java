package org.milena.sql.engine.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.TieredFixture;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.protocol.Session;
import org.milena.testing.LongRun;

/** A query over a topic whose older records are in remote storage. */
@LongRun
class TieredQueryTest {

    @Test
    void aQueryReadsEveryRecordOnceAcrossAnOutage(@TempDir Path dir) throws Exception {
        try (TieredFixture tiered = new TieredFixture(dir)) {
            TopicPartition partition = tiered.create("history");
            tiered.offload(partition, 25);
            Session session = TestEngine.session(tiered.broker().bootstrap(), null);
            TestEngine engine = TestEngine.shared();
            tiered.failDownloads();
            var rows = CompletableFuture.supplyAsync(() -> engine.select(session, "SELECT COUNT(*), SUM(id), MIN(_offset) FROM history"),
                    task -> new Thread(task).start());
            tiered.broker().bucket().awaitFailure();
            tiered.recover();

            assertThat(rows.get()).hasToString("[[25, 300, 0]]");
        }
    }
}
