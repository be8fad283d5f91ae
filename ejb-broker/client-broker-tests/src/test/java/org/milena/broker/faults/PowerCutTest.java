package org.milena.broker.faults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.client.Branch;
import org.milena.client.ClientConfig;
import org.milena.client.ClientException;
import org.milena.client.Cluster;
import org.milena.client.Endpoint;
import org.milena.client.ResourceManager;
import org.milena.client.ServerProcess;
import org.milena.client.SocketIo;
import org.milena.connector.OutboundRecord;
import org.milena.testing.LongRun;
import org.milena.testing.Seeds;
import org.milena.testing.Wait;

/**
 * Cuts the power of a real file system under a standalone broker, while XA transactions and Kafka transactions each write to two topics. Only the
 * topics of the Kafka transactions have {@code flush.messages=1}. No acknowledged prepare or commit may be lost, no transaction may be visible in
 * part or twice, and the broker must report no damage.
 *
 * <p>The application loses power too, but keeps its transaction manager's log. The broker's metadata is on another disk, like that of a database.
 */
@LongRun
class PowerCutTest {

    /** Counts only the cuts that lose an unflushed record, because the kernel may write back everything just before one. */
    private static final int CUTS = 5;
    private static final int MAX_ROUNDS = 3 * CUTS;
    private static final int XA_THREADS = 4;
    private static final int MIN_COMMITS_PER_ROUND = 50;
    private static final int TRANSACTION_TIMEOUT_MS = 600_000;
    private static final int PATIENCE_MS = (int) TimeUnit.SECONDS.toMillis(Scene.PATIENCE_S);
    private static final ClientConfig PATIENT_CLIENT = new ClientConfig("power-cut", PATIENCE_MS, PATIENCE_MS, 100, 300_000, 1 << 20);

    private static final List<String> XA_TOPICS = List.of("xa-debit", "xa-credit");
    private static final List<String> KAFKA_TOPICS = List.of("kafka-debit", "kafka-credit");
    private static final TopicPartition UNFLUSHED = new TopicPartition("unflushed", 0);
    /** The XA threads share these partitions. */
    private static final int BUSY_PARTITIONS = 2;
    /** Each further partition has only a branch that is left in doubt, so that no other branch flushes its records. */
    private static final int XA_PARTITIONS = BUSY_PARTITIONS + 2;
    /** Large enough that segments roll in every round. */
    private static final String KEY = "k".repeat(8192);
    /** Does not match the truncation of a torn tail, which is expected. */
    private static final Pattern DAMAGE = Pattern.compile("damaged|is offline", Pattern.CASE_INSENSITIVE);

    private final AtomicInteger lastNumber = new AtomicInteger();
    /** The transaction manager's log: each branch whose prepare was acknowledged, and that must therefore commit. */
    private final Set<Integer> xaPrepared = ConcurrentHashMap.newKeySet();
    private final Set<Integer> xaCommitRequested = ConcurrentHashMap.newKeySet();
    private final Set<Integer> xaCommitted = ConcurrentHashMap.newKeySet();
    private final Set<Integer> kafkaCommitRequested = ConcurrentHashMap.newKeySet();
    private final Set<Integer> kafkaCommitted = ConcurrentHashMap.newKeySet();

    @TempDir
    Path dir;
    private String bootstrap;

    @Test
    void acknowledgedPreparesAndCommitsSurvive() throws Exception {
        Random random = Seeds.random();
        try (LoopDisk disk = new LoopDisk(dir); ForkedBroker broker = brokerOn(disk)) {
            broker.start().awaitServing();
            bootstrap = "127.0.0.1:" + broker.port();
            createTopics(broker.port());
            int cutsWithLoss = 0;
            for (int round = 0; cutsWithLoss < CUTS; round++) {
                assertThat(round).as("rounds until %d cuts have lost an unflushed record", CUTS).isLessThan(MAX_ROUNDS);
                long unflushedOffset = killUnderLoad(broker, round, random);
                disk.cutPower();
                broker.start().awaitServing();
                assertNoDamage(broker);
                recoverAndVerify(round);
                assertNoDamage(broker);
                if (Scene.readAll(bootstrap, UNFLUSHED).stream().noneMatch(record -> record.offset() == unflushedOffset)) {
                    cutsWithLoss++;
                }
            }
        }
    }

    private ForkedBroker brokerOn(LoopDisk disk) throws Exception {
        return new ForkedBroker(dir.resolve("broker"), List.of("-Xmx256m", ForkedBroker.WITH_FSYNC),
                Map.of("log.dirs", disk.root().resolve("logs").toString(), "log.segment.bytes", "1048576"));
    }

    private static void createTopics(int port) throws Exception {
        for (String topic : XA_TOPICS) {
            Scene.createTopic(port, topic, XA_PARTITIONS, Map.of());
        }
        for (String topic : KAFKA_TOPICS) {
            Scene.createTopic(port, topic, 1, Map.of("flush.messages", "1"));
        }
        Scene.createTopic(port, UNFLUSHED.topic(), 1, Map.of());
    }

    /** Returns the offset of a record that was acknowledged shortly before the kill, and that the broker has no reason to flush. */
    private long killUnderLoad(ForkedBroker broker, int round, Random random) throws Exception {
        try (Application application = new Application("load-" + round); KafkaProducer<byte[], byte[]> plain = Scene.producer(bootstrap)) {
            application.startLoad();
            application.awaitCommits(MIN_COMMITS_PER_ROUND + random.nextInt(MIN_COMMITS_PER_ROUND));
            long unflushedOffset = Scene.get(Scene.send(plain, UNFLUSHED, "round " + round)).offset();
            int number = lastNumber.getAndAdd(XA_PARTITIONS - BUSY_PARTITIONS); // consecutive numbers give both kinds of vote
            for (int partition = BUSY_PARTITIONS; partition < XA_PARTITIONS; partition++) {
                application.prepare(++number, partition);
            }
            application.checkLoad();
            broker.kill();
            return unflushedOffset;
        }
    }

    private void recoverAndVerify(int round) throws Exception {
        List<Integer> inDoubt;
        try (Application application = new Application("recovery-" + round)) {
            inDoubt = application.listInDoubt();
            assertThat(inDoubt).as("branches in doubt").containsAll(without(xaPrepared, xaCommitRequested));
            assertThat(inDoubt).as("branches in doubt").doesNotContainAnyElementsOf(xaCommitted);
            for (int number : inDoubt) {
                Wait.until("the completion of branch " + number, () -> application.tryComplete(number));
            }
        }
        for (String topic : XA_TOPICS) {
            assertRecords(topic, readCommitted(topic, XA_PARTITIONS), xaPrepared);
        }

        // A Kafka transaction whose commit got no response may have either outcome, but the same in both topics and after later cuts.
        List<String> firstTopic = readCommitted(KAFKA_TOPICS.get(0), 1);
        without(kafkaCommitRequested, kafkaCommitted).stream().filter(number -> firstTopic.containsAll(values(number))).forEach(kafkaCommitted::add);
        kafkaCommitRequested.clear();
        for (String topic : KAFKA_TOPICS) {
            assertRecords(topic, readCommitted(topic, 1), kafkaCommitted);
        }
        System.out.println("PowerCutTest: round " + round + ": " + inDoubt.size() + " branches in doubt; " + xaPrepared.size() + " XA and "
                + kafkaCommitted.size() + " Kafka transactions committed so far");
    }

    private List<String> readCommitted(String topic, int partitions) {
        List<String> values = new ArrayList<>();
        for (int partition = 0; partition < partitions; partition++) {
            Scene.readCommitted(bootstrap, new TopicPartition(topic, partition), record -> values.add(new String(record.value(), UTF_8)));
        }
        return values;
    }

    private static void assertRecords(String topic, List<String> found, Set<Integer> committed) {
        List<String> expected = committed.stream().flatMap(number -> values(number).stream()).toList();
        assertThat(without(expected, found)).as("committed, and not in " + topic).isEmpty();
        assertThat(without(found, expected)).as("not committed, and in " + topic).isEmpty();
        assertThat(found).as("records of " + topic).doesNotHaveDuplicates();
    }

    private static void assertNoDamage(ForkedBroker broker) throws Exception {
        assertThat(broker.output().stream().filter(DAMAGE.asPredicate())).as("damage in the broker's log").isEmpty();
    }

    /** The records of a transaction in each of its topics. A branch with one batch per partition votes early, and one with two does not. */
    private static List<String> values(int number) {
        return number % 2 == 0 ? List.of(number + "a") : List.of(number + "a", number + "b");
    }

    private static <T> Set<T> without(Collection<T> all, Collection<T> excluded) {
        Set<T> rest = new HashSet<>(all);
        excluded.forEach(rest::remove);
        return rest;
    }

    private record NumberedXid(int number) implements Xid {

        @Override
        public int getFormatId() {
            return 1;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return String.valueOf(number).getBytes(UTF_8);
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }

        static int numberOf(Xid xid) {
            return Integer.parseInt(new String(xid.getGlobalTransactionId(), UTF_8));
        }
    }

    /** One run of the application. Closing it completes no transaction; the next run aborts those that are left open. */
    private final class Application implements AutoCloseable {

        private final ExecutorService threads = Executors.newCachedThreadPool();
        private final List<Future<?>> load = new ArrayList<>();
        private final SocketIo sockets = new SocketIo(Endpoint.parse(bootstrap), threads);
        private final Cluster cluster = new Cluster(sockets, PATIENT_CLIENT);
        private final KafkaProducer<byte[], byte[]> producer = Scene.producer(bootstrap, "transactional.id", "transfers", "linger.ms", "0",
                "max.block.ms", String.valueOf(PATIENCE_MS), "transaction.timeout.ms", String.valueOf(TRANSACTION_TIMEOUT_MS));
        private final ResourceManager branches;

        Application(String run) {
            branches = new ResourceManager(new ServerProcess("application", run), "i");
            producer.initTransactions();
        }

        void startLoad() {
            for (int i = 0; i < XA_THREADS; i++) {
                int partition = i % BUSY_PARTITIONS;
                repeatUntilFailure(() -> runXaTransaction(partition));
            }
            repeatUntilFailure(this::runKafkaTransaction);
        }

        private void repeatUntilFailure(Callable<?> transaction) {
            load.add(threads.submit(() -> {
                while (true) {
                    transaction.call();
                }
            }));
        }

        /** Waits for so many more commits of each kind. */
        void awaitCommits(int count) {
            int xaTarget = xaCommitted.size() + count;
            int kafkaTarget = kafkaCommitted.size() + count;
            Wait.until(count + " commits of each kind", () -> {
                checkLoad();
                return xaCommitted.size() >= xaTarget && kafkaCommitted.size() >= kafkaTarget;
            });
        }

        /** Throws the failure that has ended a thread of the load, if there is one. */
        void checkLoad() throws Exception {
            for (Future<?> thread : load) {
                if (thread.isDone()) {
                    thread.get();
                }
            }
        }

        private Void runXaTransaction(int partition) throws ClientException, XAException {
            int number = lastNumber.incrementAndGet();
            prepare(number, partition);
            complete(number);
            return null;
        }

        void prepare(int number, int partition) throws ClientException, XAException {
            Xid xid = new NumberedXid(number);
            Branch branch = branches.begin(cluster, xid, TRANSACTION_TIMEOUT_MS);
            for (String value : values(number)) {
                branch.send(XA_TOPICS.stream().map(topic -> OutboundRecord.to(topic).partition(partition).key(KEY).value(value)).toList());
            }
            assertThat(branches.prepare(cluster, xid)).isEqualTo(XAResource.XA_OK);
            xaPrepared.add(number);
        }

        /** Commits the branch if its prepare was acknowledged, and otherwise rolls it back. */
        private void complete(int number) throws XAException {
            Xid xid = new NumberedXid(number);
            if (xaPrepared.contains(number)) {
                xaCommitRequested.add(number);
                branches.commit(cluster, xid, false);
                xaCommitted.add(number);
            } else {
                branches.rollback(cluster, xid);
            }
        }

        /** Returns false after a temporary failure, which a transaction manager retries. */
        boolean tryComplete(int number) throws XAException {
            try {
                complete(number);
                return true;
            } catch (XAException e) {
                if (e.errorCode != XAException.XAER_RMFAIL) {
                    throw e;
                }
                return false;
            }
        }

        List<Integer> listInDoubt() throws XAException {
            return Stream.of(branches.recover(cluster)).map(NumberedXid::numberOf).toList();
        }

        private Void runKafkaTransaction() {
            int number = lastNumber.incrementAndGet();
            producer.beginTransaction();
            for (String topic : KAFKA_TOPICS) {
                values(number).forEach(value -> producer.send(new ProducerRecord<>(topic, 0, KEY.getBytes(UTF_8), value.getBytes(UTF_8))));
            }
            kafkaCommitRequested.add(number);
            producer.commitTransaction();
            kafkaCommitted.add(number);
            return null;
        }

        @Override
        public void close() throws InterruptedException {
            cluster.close();
            sockets.close();
            producer.close(Duration.ZERO);
            threads.shutdownNow();
            assertThat(threads.awaitTermination(Scene.PATIENCE_S, TimeUnit.SECONDS)).as("the application's threads have ended").isTrue();
        }
    }
}
