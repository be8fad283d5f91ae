package org.milena.web;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.api.Monitoring.Disk;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.cluster.Brokers;
import org.milena.broker.testing.UnsyncedDisk;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;
import org.milena.testing.process.Tools;
import org.milena.web.brokers.BrokerPage;
import org.milena.web.groups.GroupKind;
import org.milena.web.groups.GroupPage;
import org.milena.web.groups.GroupRow;
import org.milena.web.overview.Backlog;
import org.milena.web.overview.ClusterState;
import org.milena.web.topics.TopicList;
import org.milena.web.topics.TopicPage;
import org.milena.web.transactions.TransactionList;

/**
 * Compares the figures of the console's pages with the output of Kafka's tools. The cluster has a stopped broker, deleted records, a group that
 * lacks a committed offset, a share group and an open transaction.
 */
@SecondTier
@ExtendWith(FacesRequest.Extension.class)
class KafkaToolsAgreeTest {

    private static final String TOPIC = "orders";
    private static final List<AutoCloseable> RESOURCES = new ArrayList<>();

    private static Brokers brokers;
    private static Tools tools;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        brokers = open(new Brokers(dir, id -> Map.of("milena.segment.cache.bytes", "0", "offsets.topic.num.partitions", "1",
                "transaction.state.log.num.partitions", "1"), new UnsyncedDisk()));
        tools = open(new Tools("--bootstrap-server", brokers.broker(1).bootstrap()));
        brokers.createTopic(TOPIC);
        brokers.awaitLeader(TOPIC, 0);
        KafkaProducer<String, String> transactional = new KafkaProducer<>(
                brokers.properties("transactional.id", "till", "transaction.timeout.ms", "900000"), new StringSerializer(), new StringSerializer());
        open(() -> transactional.close(Duration.ZERO));
        try (Admin admin = Admin.create(brokers.properties());
             var producer = new KafkaProducer<>(brokers.properties(), new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("payments", Map.of(0, List.of(2, 1))))).all().get();
            for (int i = 0; i < 60; i++) {
                producer.send(new ProducerRecord<>(TOPIC, i < 10 ? 0 : i < 30 ? 1 : 2, null, "order " + i));
            }
            producer.flush();
            admin.deleteRecords(Map.of(partition(1), RecordsToDelete.beforeOffset(4))).all().get();
            admin.alterConsumerGroupOffsets("billing", Map.of(partition(0), new OffsetAndMetadata(3), partition(1), new OffsetAndMetadata(20)))
                    .all().get();
            admin.alterShareGroupOffsets("workers", Map.of(partition(0), 1L, partition(1), 6L, partition(2), 30L)).all().get();
            transactional.initTransactions();
        }
        brokers.awaitInSync();
        brokers.stop(3);
        transactional.beginTransaction();
        transactional.send(new ProducerRecord<>("payments", "unpaid")).get();
        KafkaConsumer<String, String> consumer = open(new KafkaConsumer<>(brokers.properties("group.id", "billing", "client.id", "biller",
                "enable.auto.commit", "false", "max.poll.interval.ms", "900000"), new StringDeserializer(), new StringDeserializer()));
        consumer.subscribe(List.of(TOPIC));
        Wait.until("the consumer has a record", () -> !consumer.poll(Duration.ofMillis(20)).isEmpty());
    }

    private static <T extends AutoCloseable> T open(T resource) {
        RESOURCES.add(0, resource);
        return resource;
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable resource : RESOURCES) {
            resource.close();
        }
    }

    private static TopicPartition partition(int index) {
        return new TopicPartition(TOPIC, index);
    }

    private static <T> T page(String url, Class<T> bean) {
        return new PageBeans(brokers.broker(1).broker(), "/milena/" + url).get(bean);
    }

    /** The console caches figures for seconds, and a page fails while a leader or coordinator moves. */
    private static void agree(String what, Wait.Assertion comparison) {
        Wait.untilAsserted(what, () -> {
            try {
                comparison.check();
            } catch (OperationException unavailable) {
                throw new AssertionError(unavailable);
            }
        });
    }

    /** Returns the rows of a tool's table by the names of its columns. */
    private static List<Map<String, String>> table(Tools.Result result) {
        List<List<String>> lines = result.ok().table().stream().dropWhile(line -> line.contains("members.")).toList();
        return lines.stream().skip(1).map(cells -> {
            Map<String, String> row = new HashMap<>();
            for (int i = 0; i < cells.size(); i++) {
                row.put(lines.get(0).get(i), cells.get(i));
            }
            return row;
        }).toList();
    }

    private static List<String> columns(List<Map<String, String>> rows, String... names) {
        return rows.stream().map(row -> line(Stream.of(names).map(row::get).toArray())).toList();
    }

    /** Writes an unknown number as the tools do. */
    private static String line(Object... cells) {
        return Stream.of(cells).map(cell -> cell instanceof Long number && number < 0 ? "-" : String.valueOf(cell)).collect(Collectors.joining(" "));
    }

    private static GroupPage group(String name, GroupKind kind) {
        GroupPage page = page("group?name=" + name, GroupPage.class);
        page.setName(name);
        page.loadAs(kind);
        return page;
    }

    private static TopicPage topic() {
        TopicPage page = page("topic?name=" + TOPIC, TopicPage.class);
        page.load();
        return page;
    }

    private static TopicOverview listedTopic() {
        return page("topics?q=" + TOPIC, TopicList.class).getPage().entries().get(0);
    }

    @Test
    void theOffsetsOfAConsumerGroup() {
        agree("the page and kafka-consumer-groups agree", () -> assertThat(group("billing", GroupKind.CONSUMER).getPartitions().entries())
                .map(row -> line(row.topic(), row.partition(), row.offset(), row.end(), row.lag(), row.member())).hasSize(3)
                .containsExactlyInAnyOrderElementsOf(columns(
                        table(tools.run("consumer.group.ConsumerGroupCommand", "--describe", "--group", "billing")),
                        "TOPIC", "PARTITION", "CURRENT-OFFSET", "LOG-END-OFFSET", "LAG", "CLIENT-ID")));
    }

    @Test
    void theOffsetsOfAShareGroup() {
        agree("the page and kafka-share-groups agree", () -> assertThat(group("workers", GroupKind.SHARE).getPartitions().entries())
                .map(row -> line(row.topic(), row.partition(), row.offset(), row.lag())).hasSize(3)
                .containsExactlyInAnyOrderElementsOf(columns(table(tools.run("consumer.group.ShareGroupCommand", "--describe", "--group", "workers")),
                        "TOPIC", "PARTITION", "START-OFFSET", "LAG")));
    }

    /** The sum is a lower bound where the tool shows a partition's lag as unknown. */
    @ParameterizedTest
    @CsvSource({"billing, ConsumerGroupCommand", "workers, ShareGroupCommand"})
    void theLagAndStateOfAGroupOnTheOverview(String name, String tool) {
        agree("the overview and the tool agree", () -> {
            List<String> lags = columns(table(tools.run("consumer.group." + tool, "--describe", "--group", name)), "LAG");
            long sum = lags.stream().filter(lag -> !lag.equals("-")).mapToLong(Long::parseLong).sum();
            List<String> state = tools.run("consumer.group." + tool, "--describe", "--state", "--group", name).ok().table().stream()
                    .filter(cells -> cells.get(0).equals(name)).findAny().orElseThrow(AssertionError::new);
            GroupRow row = page("overview", Backlog.class).getEntries().stream().filter(each -> each.group().name().equals(name)).findAny()
                    .orElseThrow(AssertionError::new);

            assertThat(sum).isPositive();
            assertThat(row.lag().text()).isEqualTo((lags.contains("-") ? "≥ " : "") + sum);
            assertThat(state).endsWith(row.group().state(), String.valueOf(row.group().members()));
        });
    }

    @Test
    void theReplicasOfATopicAndTheUnderReplicatedPartitions() {
        agree("the pages and kafka-topics agree", () -> {
            assertThat(topic().getRows()).map(TopicPage.Row::partition)
                    .map(partition -> line(TOPIC, partition.index(), partition.leader(), ids(partition.replicas()), ids(partition.inSync())))
                    .hasSize(3).containsExactlyElementsOf(described("--topic", TOPIC));
            assertThat(page("overview", ClusterState.class).getReplication().underReplicated()).map(each -> line(each.topic(), each.index()))
                    .hasSize(5).containsExactlyInAnyOrderElementsOf(described("--under-replicated-partitions").stream()
                            .map(line -> line.replaceFirst("( \\S+){3}$", "")).toList());
            assertThat(page("topics?internal=true", TopicList.class).getPage().entries()).map(TopicOverview::name)
                    .containsExactlyInAnyOrderElementsOf(tools.run("TopicCommand", "--list").ok().lines());
        });
    }

    private static String ids(List<Integer> brokerIds) {
        return brokerIds.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** Returns the topic, index, leader, replicas and ISR of each partition. */
    private static List<String> described(String... selection) {
        return tools.run("TopicCommand", Stream.concat(Stream.of("--describe"), Stream.of(selection)).toArray(String[]::new)).ok().table().stream()
                .filter(cells -> cells.contains("Partition:")).map(cells -> line(Stream.of("Topic:", "Partition:", "Leader:", "Replicas:", "Isr:")
                        .map(label -> cells.get(cells.indexOf(label) + 1)).toArray())).toList();
    }

    @Test
    void theOffsetsAndMessagesOfATopic() {
        agree("the pages and kafka-get-offsets agree", () -> {
            List<Long> starts = offsets("earliest");
            List<Long> ends = offsets("latest");

            assertThat(topic().getRows()).map(TopicPage.Row::start).isEqualTo(starts).contains(4L);
            assertThat(topic().getRows()).map(TopicPage.Row::end).isEqualTo(ends);
            assertThat(listedTopic().messages()).isEqualTo(ends.stream().reduce(0L, Long::sum) - starts.stream().reduce(0L, Long::sum));
        });
    }

    private static List<Long> offsets(String time) {
        return tools.run("GetOffsetShell", "--topic", TOPIC, "--time", time).ok().lines().stream().map(line -> Long.valueOf(line.split(":")[2]))
                .toList();
    }

    @Test
    void theSizesOfPartitionsAndOfALogDirectory() {
        agree("the pages and kafka-log-dirs agree", () -> {
            Map<String, Long> first = sizes(1);
            Map<String, Long> second = sizes(2);
            List<TopicPage.Row> rows = topic().getRows();
            List<Long> ofLeaders = rows.stream().map(TopicPage.Row::partition)
                    .map(partition -> (partition.leader() == 1 ? first : second).get(TOPIC + "-" + partition.index())).toList();
            Disk disk = page("brokers", BrokerPage.class).getTotals().disks().get(0);

            assertThat(rows).map(TopicPage.Row::bytes).isEqualTo(ofLeaders).allMatch(bytes -> bytes > 0);
            assertThat(listedTopic().bytes()).isEqualTo(ofLeaders.stream().reduce(0L, Long::sum));
            assertThat(line(disk.partitions(), disk.bytes())).isEqualTo(line(first.size(), first.values().stream().reduce(0L, Long::sum)));
        });
    }

    private static Map<String, Long> sizes(int broker) {
        List<String> lines = tools.run("LogDirsCommand", "--describe", "--broker-list", String.valueOf(broker)).ok().lines();
        return Json.createReader(new StringReader(lines.get(lines.size() - 1))).readObject().getJsonArray("brokers").getJsonObject(0)
                .getJsonArray("logDirs").getJsonObject(0).getJsonArray("partitions").getValuesAs(JsonObject.class).stream()
                .collect(Collectors.toMap(log -> log.getString("partition"), log -> log.getJsonNumber("size").longValue()));
    }

    @Test
    void theOpenTransaction() {
        agree("the page and kafka-transactions agree", () -> {
            TransactionList list = page("transactions", TransactionList.class);
            list.load();

            assertThat(list.getPage().entries()).hasSize(1).map(each -> line(each.coordinator(), each.transaction().transactionalId(),
                    each.transaction().producerId(), each.transaction().producerEpoch(), each.transaction().timeout().toMillis(),
                    each.transaction().since().toEpochMilli(),
                    each.transaction().held().stream().map(held -> held.topic() + "-" + held.partition()).collect(Collectors.joining(","))))
                    .isEqualTo(columns(table(tools.run("TransactionsCommand", "describe", "--transactional-id", "till")), "CoordinatorId",
                            "TransactionalId", "ProducerId", "ProducerEpoch", "TransactionTimeoutMs", "CurrentTransactionStartTimeMs",
                            "TopicPartitions"));
        });
    }
}
