package org.milena.tests.release;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.client.ClientConfig;
import org.milena.client.Cluster;
import org.milena.client.Endpoint;
import org.milena.client.ResourceManager;
import org.milena.client.ServerProcess;
import org.milena.client.SocketIo;

/** The test data and clients shared by {@link ReleaseWriter}, which writes a release's data directory, and {@link DataFormatTest}, which reads it. */
final class Released {

    static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
    static final int RECORDS_PER_CODEC = 20;
    static final int COMPACTED_KEYS = 10;
    static final int SEGMENTED_RECORDS = 2500;
    /** The timestamp of the first record of topic {@code codecs}: 1 January 2026. */
    static final long FIRST_TIMESTAMP = 1_767_225_600_000L;

    private Released() {
    }

    /** Returns record number {@code i} of a codec. The records alternate between two partitions and are one second apart. */
    static ProducerRecord<String, String> record(String codec, int i) {
        String value = codec + " value ".repeat(20) + i;
        ProducerRecord<String, String> record = new ProducerRecord<>("codecs", i % 2, FIRST_TIMESTAMP + 1000L * i, codec + i, value);
        record.headers().add("number", Integer.toString(i).getBytes(StandardCharsets.UTF_8));
        return record;
    }

    static KafkaProducer<String, String> producer(String bootstrap, Map<String, Object> overrides) {
        Map<String, Object> configs = new HashMap<>(Map.of("bootstrap.servers", bootstrap, "acks", "all"));
        configs.putAll(overrides);
        return new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer());
    }

    /** Returns the XA resource manager named {@code released}, as a transaction manager sees it during one run of its application server. */
    static ResourceManager resourceManager(String run) {
        return new ResourceManager(new ServerProcess("released", run), "1");
    }

    /** Returns the Kafka client that the resource adapter uses internally. */
    static Cluster connector(String bootstrap) {
        return new Cluster(new SocketIo(Endpoint.parse(bootstrap), task -> {
            Thread thread = new Thread(task, "released-io");
            thread.setDaemon(true);
            thread.start();
        }), ClientConfig.DEFAULT);
    }
}
