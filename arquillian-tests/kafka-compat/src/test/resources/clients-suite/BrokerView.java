package org.apache.kafka.common.test.junit;

import static org.apache.kafka.common.test.junit.SuiteRunner.request;

import java.io.File;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import kafka.cluster.Partition;
import kafka.log.LogManager;
import kafka.server.KafkaBroker;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.metadata.BrokerState;
import org.apache.kafka.metadata.LeaderAndIsr;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.mockito.Mockito;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/** One of Milena's brokers behind Kafka's classes, as far as tests use those to stop it, or to wait for its metadata and logs. */
record BrokerView(MilenaCluster cluster, int id) {

    KafkaBroker asKafkaBroker() {
        return view(KafkaBroker.class, (method, arguments) -> switch (method) {
            case "isShutdown" -> !cluster.isRunning(id);
            case "brokerState" -> cluster.isRunning(id) ? BrokerState.RUNNING : BrokerState.SHUTTING_DOWN;
            case "shutdown", "awaitShutdown" -> run(() -> cluster.shutdownBroker(id));
            case "startup" -> run(() -> cluster.startBroker(id));
            case "boundPort" -> port();
            case "config" -> cluster.kafkaConfig(id);
            case "metadataCache" -> metadata();
            case "logManager" -> logs();
            case "replicaManager" -> replicas();
            default -> throw internals("KafkaBroker." + method);
        });
    }

    private int port() {
        return cluster.brokerBoundPorts().get(id);
    }

    private MetadataCache metadata() {
        return view(MetadataCache.class, (method, arguments) -> switch (method) {
            case "numPartitions" -> Optional.of(partitions((String) arguments[0]).size()).filter(count -> count > 0);
            case "getLeaderAndIsr" -> partitions((String) arguments[0]).stream().skip((Integer) arguments[1]).findFirst();
            case "getAliveBrokerNodes" -> Stream.of(request("brokers", String.valueOf(id)).split(" ")).map(Integer::valueOf)
                    .map(other -> new Node(other, "localhost", new BrokerView(cluster, other).port())).toList();
            default -> throw internals("MetadataCache." + method);
        });
    }

    private LogManager logs() {
        return view(LogManager.class, (method, arguments) -> switch (method) {
            case "getLog" -> log((TopicPartition) arguments[0]);
            case "liveLogDirs" -> CollectionConverters.asScala(cluster.kafkaConfig(id).logDirs().stream().map(File::new).toList());
            default -> throw internals("LogManager." + method);
        });
    }

    private ReplicaManager replicas() {
        return view(ReplicaManager.class, (method, arguments) -> switch (method) {
            case "onlinePartition" -> partition(role((TopicPartition) arguments[0]));
            case "localLog" -> log((TopicPartition) arguments[0]);
            default -> throw internals("ReplicaManager." + method);
        });
    }

    private Option<UnifiedLog> log(TopicPartition partition) {
        return role(partition).isEmpty() ? Option.empty() : Option.apply(view(UnifiedLog.class, (method, arguments) -> switch (method) {
            case "highWatermark" -> Long.valueOf(ask("high-watermark", partition));
            default -> throw internals("UnifiedLog." + method);
        }));
    }

    private Option<Partition> partition(String role) {
        return role.isEmpty() ? Option.empty() : Option.apply(view(Partition.class, (method, arguments) -> switch (method) {
            case "leaderIdIfLocal" -> Option.apply(role.equals("leader") ? id : null);
            default -> throw internals("Partition." + method);
        }));
    }

    String role(TopicPartition partition) {
        return ask("role", partition);
    }

    private String ask(String question, TopicPartition partition) {
        return request(question, String.valueOf(id), partition.topic(), String.valueOf(partition.partition()));
    }

    List<LeaderAndIsr> partitions(String topic) {
        return Stream.of(request("partitions", String.valueOf(id), topic).split(" ")).filter(text -> !text.isEmpty())
                .map(text -> Stream.of(text.split(",")).map(Integer::valueOf).toList())
                .map(ids -> new LeaderAndIsr(ids.get(0), ids.subList(1, ids.size()))).toList();
    }

    /** Mockito takes seconds to start, so only classes use it. */
    private static <T> T view(Class<T> type, BiFunction<String, Object[], Object> handler) {
        if (!type.isInterface()) {
            return Mockito.mock(type, call -> handler.apply(call.getMethod().getName(), call.getArguments()));
        }
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> switch (method.getName()) {
            case "hashCode" -> System.identityHashCode(self);
            case "equals" -> self == arguments[0];
            case "toString" -> type.getSimpleName();
            default -> handler.apply(method.getName(), arguments);
        }));
    }

    private static Object run(Runnable action) {
        action.run();
        return null;
    }

    static UnsupportedOperationException internals(String name) {
        return new UnsupportedOperationException("Milena has no " + name);
    }
}
