import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A producer with acks=all, 5 ms of linger and batches of 16 KB, which sends values of 1 KB of random bytes. No record may fail. */
final class Sender implements AutoCloseable {

    static final int PARTITIONS = 12;
    static final int VALUE_BYTES = 1_024;

    /** Is called on the producer's thread. */
    interface Acknowledgements {
        void add(long dueNanos, RecordMetadata record);
    }

    private final byte[] value = new byte[VALUE_BYTES];
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicReference<Exception> failure = new AtomicReference<>();
    private final KafkaProducer<byte[], byte[]> producer;
    private final String topic;

    Sender(String bootstrap, String topic) {
        new SplittableRandom(1).nextBytes(value);
        this.topic = topic;
        producer = new KafkaProducer<>(Map.of("bootstrap.servers", bootstrap, "reconnect.backoff.max.ms", 100, "retry.backoff.max.ms", 100,
                "max.block.ms", 600_000, "delivery.timeout.ms", 600_000), new ByteArraySerializer(), new ByteArraySerializer());
    }

    private void send(Integer partition, long dueNanos, Acknowledgements listener) throws ExecutionException {
        producer.send(new ProducerRecord<>(topic, partition, null, value), (record, error) -> {
            if (error == null) {
                acknowledged.incrementAndGet();
                listener.add(dueNanos, record);
            } else {
                failure.compareAndSet(null, error);
            }
        });
        check();
    }

    private void check() throws ExecutionException {
        if (failure.get() != null) {
            throw new ExecutionException(failure.get());
        }
    }

    /** Returns when all of them are acknowledged. */
    void send(long records) throws ExecutionException {
        for (long count = 0; count < records; count++) {
            send(null, 0, (due, record) -> { });
        }
        flush();
    }

    void sendToEachPartition() throws ExecutionException {
        for (int partition = producer.partitionsFor(topic).size() - 1; partition >= 0; partition--) {
            send(partition, 0, (due, record) -> { });
        }
        flush();
    }

    /** Returns the acknowledged records per second. */
    double saturate(long ms) throws ExecutionException {
        long start = System.nanoTime();
        long before = acknowledged.get();
        while (System.nanoTime() - start < TimeUnit.MILLISECONDS.toNanos(ms)) {
            send(null, 0, (due, record) -> { });
        }
        return (acknowledged.get() - before) * 1e9 / (System.nanoTime() - start);
    }

    /** An open loop. It sleeps for at least a millisecond at a time, which adds up to a millisecond to each latency. */
    void steady(int rate, long ms, Acknowledgements listener) throws ExecutionException {
        long start = System.nanoTime();
        for (long count = 0; count < rate * ms / 1_000; count++) {
            long due = start + count * TimeUnit.SECONDS.toNanos(1) / rate;
            while (System.nanoTime() < due) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
            send(null, due, listener);
        }
    }

    void flush() throws ExecutionException {
        producer.flush();
        check();
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
