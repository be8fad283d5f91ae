package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.milena.testing.LongRun;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;
import org.milena.testing.server.WildFly;

/** Undeploy gives everything back, again and again, while a producer and a group go on as clients do; nothing acknowledged is lost. */
@LongRun
class RedeployIT {

    /** Well above the 60 s after which idle threads of WildFly's pools end: until then one may hold what it was started for. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final int ROUNDS = Integer.getInteger("milena.test.redeploys", 5);
    private static final String ONE_PER_CLASS_LOADER = "org.milena.broker.api.BrokerStatus";
    /** Payara keeps the class loader of the first deployment in its {@code CachingReflectionUtil}. No later one may be kept. */
    private static final int KEPT_BY_THE_SERVER = AppServer.isWildFly() ? 0 : 1;
    /** One for each JDBC driver that is registered with the JVM; Payara looks at the EAR with a class loader of its own, which none may hold. */
    private static final String DRIVER = "java.sql.DriverInfo";
    /** Less than a broker at work takes. */
    private static final long DIRECT_MEMORY_AT_WORK = 1 << 20;
    /** What the server's own threads may come to keep (they cache a buffer for what each wrote). Ours would be chunks of 4 MiB, more each round. */
    private static final long DIRECT_MEMORY_SLACK = 8 << 20;
    private static final int IN_FLIGHT = 100;

    private static AppServer server;
    private static ServerProcess process;
    private static TlsPort tls;

    /**
     * A server of its own, because a thread of WildFly keeps the last HTTP request that it served, and with it a class loader. It has the
     * stock JVM options: code from the optimizing compiler can keep a class loader too (docs/internals/threads.md).
     */
    @BeforeAll
    static void start() throws IOException {
        server = AppServer.underTest("redeploy");
        process = new ServerProcess(server);
        if (server instanceof WildFly wildFly) {
            wildFly.useFullProfile();
        }
        server.stockJvm(true);
        server.jvmOptions().add("-XX:SoftRefLRUPolicyMSPerMB=0"); // soft references are no leak
        server.config().put("group.initial.rebalance.delay.ms", "0");
        tls = new TlsPort(server);
        server.start();
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
    }

    @Test
    void everythingIsGivenBackEveryTime() throws Exception {
        server.deploy(AppServer.ear());
        server.undeploy(AppServer.EAR_NAME);
        awaitClassLoader("after the first deployment");
        long directMemory = settledDirectMemory();
        long drivers = server.instances(DRIVER);
        AtomicBoolean stop = new AtomicBoolean();
        List<Long> acknowledged = Collections.synchronizedList(new ArrayList<>());
        AtomicLong consumed = new AtomicLong();
        List<Thread> load = List.of(new Thread(() -> produce(stop, acknowledged), "producer"), new Thread(() -> consume(stop, consumed), "consumer"));
        load.forEach(Thread::start);
        try {
            for (int round = 0; round < ROUNDS; round++) {
                int acknowledgedBefore = acknowledged.size();
                long consumedBefore = consumed.get();
                server.deploy(AppServer.ear());
                server.await("records are acknowledged again in round " + round, () -> acknowledged.size() > acknowledgedBefore + 100);
                server.await("the group consumes again in round " + round, () -> consumed.get() > consumedBefore + 100);
                assertThat(process.directMemory()).as("direct memory at work").isGreaterThan(directMemory + DIRECT_MEMORY_AT_WORK);
                try (Closeable connections = tls.openConnections()) {
                    server.undeploy(AppServer.EAR_NAME);
                    assertNothingLeft(directMemory, round);
                }
                assertThat(server.instances(DRIVER)).as("registered JDBC drivers, round " + round).isEqualTo(drivers);
            }
        } finally {
            stop.set(true);
            for (Thread client : load) {
                client.join(TimeUnit.SECONDS.toMillis(60));
            }
        }
        server.deploy(AppServer.ear());
        Set<Long> there = offsets();
        assertThat(acknowledged.stream().filter(offset -> !there.contains(offset)).toList()).as("acknowledged, and not there").isEmpty();
    }

    /** Of the server alone: what earlier deployments had goes with one collection or another. */
    private static long settledDirectMemory() throws IOException {
        long before;
        long now = Long.MAX_VALUE;
        do {
            before = now;
            process.collect();
            now = process.directMemory();
        } while (now < before);
        return now;
    }

    private static void assertNothingLeft(long directMemory, int round) throws IOException {
        assertThat(process.threads()).as("threads, round " + round).noneMatch(name -> name.startsWith("milena-") || name.startsWith("H2") || name.startsWith("MVStore"));
        assertThat(process.openFiles(server.data())).as("open files, round " + round).isEmpty();
        String[] address = server.bootstrap().split(":");
        assertThatThrownBy(() -> {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(address[0], Integer.parseInt(address[1])), 1000);
            }
        }).as("port, round " + round).isInstanceOf(ConnectException.class);
        awaitClassLoader("in round " + round);
        AtomicLong kept = new AtomicLong();
        awaitOrDump("direct memory is given back in round " + round + ", all but " + DIRECT_MEMORY_SLACK + " bytes", () -> {
            kept.set(settledDirectMemory() - directMemory);
            return kept.get() <= DIRECT_MEMORY_SLACK;
        });
        System.out.println("RedeployIT: round " + round + " leaves " + kept + " bytes of direct memory");
    }

    private static void awaitClassLoader(String when) throws IOException {
        awaitOrDump("the class loader is released " + when, () -> server.instances(ONE_PER_CLASS_LOADER) <= KEPT_BY_THE_SERVER);
    }

    /** When something is kept, what keeps it can be seen only now: the heap goes to a file for whoever reads the failure. */
    private static void awaitOrDump(String what, Callable<Boolean> condition) throws IOException {
        try {
            Wait.until(what, TIMEOUT, condition);
        } catch (AssertionError kept) {
            Path dump = server.directory().resolve("kept.hprof");
            process.dumpHeap(dump);
            throw new AssertionError(kept.getMessage() + "; the heap is in " + dump, kept);
        }
    }

    /** Sends numbered records and notes the offsets of those that were acknowledged. */
    private static void produce(AtomicBoolean stop, List<Long> acknowledged) {
        Map<String, Object> config = Map.of("bootstrap.servers", server.bootstrap(), "acks", "all", "linger.ms", 5,
            "reconnect.backoff.max.ms", 200, "max.block.ms", 2_000, "request.timeout.ms", 5_000, "delivery.timeout.ms", 20_000);
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            Semaphore inFlight = new Semaphore(IN_FLIGHT);
            for (long number = 0; !stop.get(); number++) {
                inFlight.acquireUninterruptibly();
                producer.send(new ProducerRecord<>("redeploy", 0, null, "r" + number), (metadata, error) -> {
                    inFlight.release();
                    if (error == null) {
                        acknowledged.add(metadata.offset());
                    }
                });
            }
        }
    }

    /** Over TLS, as a member of a group, which commits as it goes. */
    private static void consume(AtomicBoolean stop, AtomicLong consumed) {
        Map<String, Object> config = tls.clientConfig(Map.of("group.id", "redeploy", "auto.offset.reset", "earliest",
            "auto.commit.interval.ms", 500, "reconnect.backoff.max.ms", 200, "metadata.max.age.ms", 1_000));
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("redeploy"));
            while (!stop.get()) {
                consumed.addAndGet(consumer.poll(Duration.ofMillis(200)).count());
            }
        }
    }

    private static Set<Long> offsets() {
        TopicPartition partition = new TopicPartition("redeploy", 0);
        Set<Long> offsets = new HashSet<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", server.bootstrap()), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            Wait.until("the end of " + partition, () -> {
                consumer.poll(Duration.ofMillis(500)).forEach(record -> offsets.add(record.offset()));
                return consumer.position(partition) >= end;
            });
        }
        return offsets;
    }
}
