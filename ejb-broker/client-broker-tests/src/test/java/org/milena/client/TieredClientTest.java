package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.TieredFixture;
import org.milena.testing.Wait;

/** Milena's own client reads remote records although the bucket is slow or fails. */
class TieredClientTest {

    private static final int RECORDS = 21;

    private static TieredFixture tiered;

    @BeforeAll
    static void start(@TempDir Path dir) {
        tiered = new TieredFixture(dir, "offsets.topic.num.partitions", "1");
    }

    @AfterAll
    static void stop() {
        tiered.close();
    }

    @Test
    void aGroupMemberKeepsItsOffsetDuringAnOutage() throws Exception {
        TopicPartition partition = tiered.create("history");
        tiered.offload(partition, RECORDS);
        tiered.admin().alterConsumerGroupOffsets("late", Map.of(partition, new OffsetAndMetadata(3))).all().get();
        tiered.failDownloads();
        ConsumerConfig config = new ConsumerConfig("late", null, null, null, List.of("history"), null, OffsetReset.parse("latest"), 300_000, 1, 20,
                1 << 20, 1 << 20);
        try (Member member = new Member(tiered.broker(), Way.IN_VM, config)) {
            Wait.until("a fetch fails", () -> member.feed("history-0").failures() > 0);
            tiered.recover();

            assertThat(member.take("history-0", RECORDS - 3)).extracting(record -> TieredFixture.id(record.value()))
                    .isEqualTo(IntStream.range(3, RECORDS).boxed().toList());
        }
    }

    @Test
    void theBrowserRepeatsAFetchThatHasEndedBeforeItsDownload() throws Exception {
        TopicPartition partition = tiered.create("queue");
        tiered.offload(partition, RECORDS);
        tiered.admin().alterShareGroupOffsets("workers", Map.of(partition, 0L)).all().get();
        AtomicInteger fetches = new AtomicInteger();
        Dialer slow = new Tampering(Way.IN_VM.to(tiered.broker())) {
            @Override
            CompletionStage<ByteBuffer> send(ByteBuffer frame, Transport broker) {
                short version = frame.getShort(frame.position() + Short.BYTES);
                boolean empties = key(frame) == ApiKeys.FETCH.id && fetches.incrementAndGet() % 2 == 1;
                return broker.send(frame).thenApply(response -> empties ? withoutRecords(response, version) : response);
            }
        };
        List<Integer> browsed = new ArrayList<>();
        try (Cluster cluster = new Cluster(slow, ClientConfig.DEFAULT)) {
            ShareBrowser browser = new ShareBrowser(cluster, "workers", "queue");
            for (ShareBrowser.WaitingRecord next = browser.next(); next != null; next = browser.next()) {
                browsed.add(TieredFixture.id(next.record().value()));
            }
        }
        assertThat(browsed).isEqualTo(IntStream.range(0, RECORDS).boxed().toList());
    }

    private static ByteBuffer withoutRecords(ByteBuffer response, short version) {
        ResponseHeader header = ResponseHeader.parse(response, ApiKeys.FETCH.responseHeaderVersion(version));
        FetchResponseData body = new FetchResponseData(new ByteBufferAccessor(response), version);
        body.responses().get(0).partitions().get(0).setRecords(MemoryRecords.EMPTY);
        return RequestUtils.serialize(header.data(), header.headerVersion(), body, version);
    }
}
