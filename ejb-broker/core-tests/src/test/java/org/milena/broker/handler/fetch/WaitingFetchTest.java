package org.milena.broker.handler.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestQuota;
import org.milena.broker.log.DirectoryExecutor;
import org.milena.broker.log.LogConfig;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.LogManager;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.PartitionLog.EpochEnd;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.replication.AppendGate;
import org.milena.broker.replication.Leaders;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.replication.TopicMetrics;
import org.milena.broker.testing.TestAuthorizers;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/** How often a fetch that waits reads: at most one read is under way, at most one is to come, and none is missing. */
class WaitingFetchTest {

    private static final int MAX_WAIT_MS = 60_000;

    private final Queue<Runnable> onTheLoop = new ArrayDeque<>();
    private final Queue<Runnable> inTheDirectory = new ArrayDeque<>();
    private boolean ownDirectory = true;
    private Runnable duringARead = () -> { };
    private int reads;
    private Runnable endOfTheWait;
    private long waitedNanos;
    private ReplicaManager replicas;
    private Partition partition;

    private static <T> T stub(Class<T> type, BiFunction<String, Object[], Object> answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> answers.apply(method.getName(), args)));
    }

    @BeforeEach
    void lead() {
        DirectoryExecutor executor = new DirectoryExecutor() {
            @Override
            public boolean inContext() {
                return ownDirectory;
            }

            @Override
            public Executor forPartition(TopicPartition tp) {
                return inTheDirectory::add;
            }
        };
        LogDirectory directory = stub(LogDirectory.class, (method, args) -> method.equals("executor") ? executor : method.equals("online"));
        LogConfig config = LogConfigs.of(BrokerConfig.of(Map.of("milena.data.dir", "unused")), Map.of(), false);
        PartitionLog log = stub(PartitionLog.class, (method, args) -> switch (method) {
            case "config" -> config;
            case "topicPartition" -> new TopicPartition("t", 0);
            case "topicId" -> new Uuid(3, 3);
            case "directory" -> directory;
            case "endOffsetForEpoch" -> {
                reads++;
                duringARead.run();
                yield new EpochEnd(0, 0);
            }
            case "logStartOffset", "localStartOffset", "logEndOffset", "firstUnstableOffset" -> 0L;
            default -> null;
        });
        replicas = new ReplicaManager(stub(LogManager.class, (method, args) -> method.equals("log") ? Optional.of(log) : log), AppendGate.OPEN, () -> MetadataImages.empty("cluster"));
        PartitionImage image = new PartitionImage(0, 1, 0, List.of(1), List.of(1));
        Leaders.lead(replicas, new TopicImage(new Uuid(3, 3), "t", false, List.of(image), Map.of(), false), List.of(image), config);
        partition = replicas.partition("t", 0);
    }

    private void fetch() {
        RequestContext context = stub(RequestContext.class, (method, args) -> switch (method) {
            case "apiVersion" -> (short) 12;
            case "authorization" -> TestAuthorizers.UNRESTRICTED;
            case "principal" -> TestAuthorizers.UNRESTRICTED.principal().identity();
            case "member" -> -1;
            case "quota" -> RequestQuota.UNLIMITED;
            case "executor" -> (Executor) onTheLoop::add;
            case "schedule" -> {
                if ((long) args[0] < 1000) {
                    onTheLoop.add((Runnable) args[1]);
                } else {
                    endOfTheWait = (Runnable) args[1];
                }
                yield (Timer.Task) () -> { };
            }
            case "onClose", "reply" -> null;
            case "waited" -> waitedNanos = (long) args[0];
            default -> throw new IllegalStateException(method);
        });
        FetchRequestData request = new FetchRequestData().setMinBytes(1).setMaxBytes(1000).setMaxWaitMs(MAX_WAIT_MS);
        request.topics().add(new FetchRequestData.FetchTopic().setTopic("t").setPartitions(List.of(
                new FetchRequestData.FetchPartition().setPartitionMaxBytes(1000).setLastFetchedEpoch(0))));
        new FetchHandler(replicas, TopicMetrics.NONE, BrokerClock.SYSTEM, 0, 1000, 1 << 20).handle(context, request);
    }

    @Test
    void whatComesDuringEachReadMakesOneMoreEach() {
        duringARead = partition::wakeWaiters;
        fetch();
        for (int i = 0; i < 100; i++) {
            assertThat(onTheLoop).hasSize(1);
            reads = 0;
            onTheLoop.remove().run();
            assertThat(reads).isEqualTo(1);
        }
        duringARead = () -> { };
        onTheLoop.remove().run();
        assertThat(onTheLoop).isEmpty();
        partition.wakeWaiters();
        assertThat(onTheLoop).hasSize(1);
    }

    /** So it doesn't look slow. */
    @Test
    void whatTheClientWishedToWaitIsTold() {
        fetch();
        long waits = System.nanoTime();
        while (System.nanoTime() - waits < 1_000_000) {
            Thread.onSpinWait();
        }
        endOfTheWait.run();
        assertThat(waitedNanos).isBetween(1_000_000L, System.nanoTime() - waits + 60_000_000_000L);
    }

    @Test
    void whatComesWhileAnotherDirectoryReadsIsNotMissed() {
        ownDirectory = false;
        fetch();
        inTheDirectory.remove().run();
        onTheLoop.remove().run();
        for (int i = 0; i < 100; i++) {
            assertThat(inTheDirectory).hasSize(1);
            inTheDirectory.remove().run();
            partition.wakeWaiters();
            while (!onTheLoop.isEmpty()) {
                onTheLoop.remove().run();
            }
        }
        assertThat(reads).isEqualTo(101);
        inTheDirectory.remove().run();
        onTheLoop.remove().run();
        assertThat(inTheDirectory).isEmpty();
        assertThat(onTheLoop).isEmpty();
    }
}
