package org.milena.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.Bystanders;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.OtherClassLoader;
import org.milena.testing.LongRun;

/** A stopped broker leaves nothing in the JVM that keeps its classes: neither in the JDK, nor in the thread that started and stopped it. */
class ClassLoaderTest {

    /** Runs within the other class loader. */
    static final class Life implements Consumer<Path> {
        @Override
        public void accept(Path data) {
            try (EmbeddedBroker broker = EmbeddedBroker.start(data)) {
                for (String codec : new String[] {"none", "gzip", "lz4", "snappy", "zstd"}) {
                    try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties("compression.type", codec),
                            new StringSerializer(), new StringSerializer())) {
                        producer.send(new ProducerRecord<>("topic", "value")).get(30, TimeUnit.SECONDS);
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                }
            }
        }
    }

    /** Makes hot what the JDK, the broker and its clients share: the JDK's code is compiled with what it called. Runs within the other class loader. */
    static final class HotLife implements Consumer<Path> {
        private static final int CLIENTS = 6;
        /** Each: with a sixth of them the selectors' code is not compiled yet. */
        private static final int REQUESTS = 40_000;

        @Override
        public void accept(Path data) {
            try (EmbeddedBroker broker = EmbeddedBroker.start(data)) {
                List<CompletableFuture<Void>> clients = new ArrayList<>();
                for (int i = 0; i < CLIENTS; i++) {
                    clients.add(CompletableFuture.runAsync(() -> beat(broker.port()), task -> new Thread(task).start()));
                }
                clients.forEach(CompletableFuture::join);
            }
        }

        /** Heartbeats of no member, one after the other: each wakes a selector and a thread of the coordinator. */
        private static void beat(int port) {
            try (WireClient client = new WireClient(port)) {
                ByteBuffer frame = WireClient.frame(ApiKeys.HEARTBEAT, 4, 7, new HeartbeatRequestData().setGroupId("group").setMemberId("nobody"));
                for (int i = 0; i < REQUESTS; i++) {
                    client.send(frame);
                    client.receive();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @TempDir
    Path data;

    @Test
    void isReleased() {
        OtherClassLoader loader = OtherClassLoader.live(Life.class, data);
        assertThat(loader.isReleased()).isTrue();
        assertThat(loader.askedForTooLate()).isEmpty();
    }

    /** What a thread has on its stack is kept, and no heap dump tells: compiled code of the JDK that ours was inlined into is such a thing. */
    @Test
    @LongRun
    void isReleasedThoughThreadsOfOthersWaitInWhatItsLoadMadeHot() throws Exception {
        try (Bystanders bystanders = new Bystanders()) {
            OtherClassLoader loader = OtherClassLoader.live(HotLife.class, data);
            bystanders.rest();
            assertThat(loader.isReleased()).isTrue();
        }
    }
}
