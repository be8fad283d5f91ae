package org.milena.tests.zones;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.milena.testing.Wait;
import org.milena.tests.acceptance.cluster.Cluster;

/** The test's topics, as Kafka's clients see them through some of the brokers. Partition N has broker N + 1 as its preferred leader. */
final class Topics implements AutoCloseable {

    static final String PLAIN = "plain";

    private static final Map<Integer, List<Integer>> REPLICAS = Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2));

    private final Map<String, Object> config;
    private final Admin admin;

    Topics(ZoneCluster cluster, List<Zone> reachable) throws IOException {
        config = cluster.clientConfig(Map.of("bootstrap.servers",
                reachable.stream().map(zone -> zone.machine().address() + ":9092").collect(Collectors.joining(","))));
        admin = Admin.create(config);
    }

    void createUnlessKept() {
        retrying("three brokers", () -> assertThat(admin.describeCluster().nodes().get()).hasSize(Machine.COUNT));
        for (String topic : List.of(PLAIN, OrderBean.TOPIC)) {
            retrying("the topic " + topic, () -> {
                if (!admin.listTopics().names().get().contains(topic)) {
                    admin.createTopics(List.of(new NewTopic(topic, REPLICAS))).all().get();
                }
                return null;
            });
        }
    }

    /** Waits until every partition has three in-sync replicas and its preferred leader, so that every broker leads some. */
    void awaitBalanced() {
        Wait.forValue("full ISRs and preferred leaders", Cluster.TIMEOUT, () -> retrying("the partitions", () -> {
            Set<String> names = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
            Map<TopicPartition, TopicPartitionInfo> pending = admin.describeTopics(names).allTopicNames().get().values().stream()
                    .flatMap(topic -> topic.partitions().stream().map(state -> Map.entry(new TopicPartition(topic.name(), state.partition()), state)))
                    .filter(entry -> !isBalanced(entry.getValue())).collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
            if (!pending.isEmpty() && pending.values().stream().allMatch(state -> state.isr().size() == Machine.COUNT)) {
                admin.electLeaders(ElectionType.PREFERRED, pending.keySet()).partitions().get();
            }
            return pending;
        }), Map::isEmpty);
    }

    private static boolean isBalanced(TopicPartitionInfo state) {
        return state.isr().size() == Machine.COUNT && state.leader() != null && state.leader().id() == state.replicas().get(0).id();
    }

    /** The ids of the transactions that are open or prepared. Each begins with the XA name of its server. */
    List<String> unfinishedTransactions() {
        ListTransactionsOptions ongoing = new ListTransactionsOptions().filterStates(List.of(TransactionState.ONGOING));
        return retrying("the transactions", () -> admin.listTransactions(ongoing).all().get()).stream().map(TransactionListing::transactionalId)
                .toList();
    }

    /** Reads the committed values up to the log end offsets, so an unfinished transaction cannot hide any. */
    List<String> committedValues(String topic) {
        List<TopicPartition> partitions = IntStream.range(0, LoadBean.PARTITIONS).mapToObj(index -> new TopicPartition(topic, index)).toList();
        var ends = retrying("the end of " + topic,
                () -> admin.listOffsets(partitions.stream().collect(Collectors.toMap(each -> each, each -> OffsetSpec.latest()))).all().get());
        Map<String, Object> consumerConfig = new HashMap<>(config);
        consumerConfig.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest"));
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(consumerConfig, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(partitions);
            Wait.until("the records of " + topic, Cluster.TIMEOUT, () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
                return partitions.stream().allMatch(partition -> consumer.position(partition) >= ends.get(partition).offset());
            });
        }
        return values;
    }

    /** Repeats a call that fails an assertion, or with a retriable error. */
    private static <T> T retrying(String what, Callable<T> call) {
        List<T> result = new ArrayList<>();
        Wait.untilAsserted(what, Cluster.TIMEOUT, () -> {
            try {
                result.add(call.call());
            } catch (ExecutionException e) {
                // Kafka's admin client fails in this way when a broker disconnects during a request to all brokers.
                boolean hasLostBroker = e.getCause() instanceof IllegalArgumentException && e.getMessage().contains("Unexpected key set");
                if (hasLostBroker || e.getCause() instanceof RetriableException) {
                    throw new AssertionError(e);
                }
                throw e;
            }
        });
        return result.get(0);
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
