package org.milena.web.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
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
import org.milena.broker.Broker;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.cluster.ClusterMonitoring;
import org.milena.broker.api.operation.BrokerOperations;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.cluster.Brokers;
import org.milena.broker.testing.UnsyncedDisk;
import org.milena.testing.Wait;
import org.milena.web.FacesRequest;
import org.milena.web.PageBeans;
import org.milena.web.groups.GroupList;
import org.milena.web.overview.Attention.Point;
import org.milena.web.topics.TopicList;

/** The overview of broker 1 in a cluster whose problems are on the other brokers. */
@ExtendWith(FacesRequest.Extension.class)
class AttentionTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, null);
    private static final User SHOP = new User("shop", Role.OPERATOR, List.of("shop."), List.of("shop."), false);
    private static final String OWN_TOPIC = "mm2-offset-syncs.old-0123abcd.internal";
    private static final List<String> QUEUES = List.of("shop.jobs", "payroll");

    private static Brokers brokers;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        Map<String, String> configs = Map.of("milena.segment.cache.bytes", "0", "offsets.topic.num.partitions", "1",
                "group.share.min.heartbeat.interval.ms", "100", "group.share.heartbeat.interval.ms", "100", "ssl.client.auth", "required");
        brokers = new Brokers(dir, id -> configs, new UnsyncedDisk());
        console().access().users().save(ANNA, SHOP);
        try (Admin admin = Admin.create(brokers.properties());
             var producer = new KafkaProducer<>(brokers.properties(), new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(single("shop.jobs", 2), single("payroll", 3), single("shop.mail", 3), single(OWN_TOPIC, 3))).all().get();
            admin.createTopics(List.of(new NewTopic("shop.dlq", 2, (short) 3), new NewTopic("payroll.dlq", 1, (short) 3))).all().get();
            List.of("shop.jobs", "payroll", "shop.mail").forEach(topic -> brokers.awaitLeader(topic, 0));
            for (String topic : List.of("shop.dlq", "shop.dlq", "shop.dlq", "payroll.dlq")) {
                producer.send(new ProducerRecord<>(topic, "failed")).get();
            }
            for (String group : List.of("shop.billing", "audit", "audit.replayed")) {
                admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition("shop.mail", 0), new OffsetAndMetadata(0))).all().get();
            }
            for (String name : QUEUES) {
                admin.alterShareGroupOffsets(name, Map.of(new TopicPartition(name, 0), 0L)).all().get();
                join(console().operations().shareGroups().alterSettings(ANNA, name, Map.of("milena.share.delayed.delivery.enable", "true")));
                int leader = brokers.awaitLeader(name, 0);
                Wait.until("the leader knows the config", () -> brokers.broker(leader).broker().metadata().image().groupConfigs().containsKey(name));
                ProducerRecord<String, String> undated = new ProducerRecord<>(name, "undated");
                undated.headers().add("milena.deliver-at", new byte[] {'?'});
                producer.send(undated).get();
                producer.send(new ProducerRecord<>(name, "due")).get();
                try (var member = new KafkaShareConsumer<>(brokers.properties("group.id", name), new StringDeserializer(),
                        new StringDeserializer())) {
                    member.subscribe(List.of(name));
                    Wait.until("the due record", () -> !member.poll(Duration.ofMillis(20)).isEmpty());
                }
            }
        }
    }

    private static NewTopic single(String name, int broker) {
        return new NewTopic(name, Map.of(0, List.of(broker))).configs(Map.of("min.insync.replicas", "1"));
    }

    @AfterAll
    static void stop() {
        brokers.close();
    }

    private static Broker console() {
        return brokers.broker(1).broker();
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static PageBeans page(String url, User user) {
        return new PageBeans(console(), url, user, Locale.ENGLISH);
    }

    private static List<Point> points(User user) {
        return page("/milena/overview", user).get(Attention.class).getPoints();
    }

    @Test
    void anAdministratorSeesTheProblemsOfEveryBroker() {
        Wait.untilAsserted("the problems", () -> assertThat(points(PageBeans.ADMINISTRATOR)).extracting(Point::text)
                .anyMatch(text -> text.startsWith("Share group shop.jobs has messages without a valid delivery time in shop.jobs-0: 1."))
                .anyMatch(text -> text.startsWith("Share group payroll has messages without"))
                .anyMatch(text -> text.startsWith("Config of broker 3: ssl.client.auth")));
    }

    @Test
    void aLimitedOperatorSeesOnlyTheirOwnNamesAndNoConfigs() {
        Wait.untilAsserted("the problems", () -> assertThat(points(SHOP)).extracting(Point::text)
                .anyMatch(text -> text.startsWith("Share group shop.jobs"))
                .anyMatch(text -> text.startsWith("Topics (2) with replication factor 1")));
        assertThat(points(SHOP)).noneMatch(point -> point.toString().matches(".*(payroll|mm2|Config of).*"));
    }

    @ParameterizedTest
    @CsvSource({"anna, 4, 5, 2", "shop, 2, 3, 1"})
    void aCountEqualsTheListThatItLinksTo(String name, int unreplicated, int topics, int groups) {
        User user = name.equals(SHOP.name()) ? SHOP : PageBeans.ADMINISTRATOR;
        Wait.untilAsserted("the counts", () -> {
            Point single = points(user).stream().filter(point -> point.text().contains("with replication factor 1")).findAny()
                    .orElseThrow(AssertionError::new);
            assertThat(single.text()).startsWith("Topics (" + unreplicated + ")");
            assertThat(page(single.page(), user).get(ProblemPage.class).getEntries()).hasSize(unreplicated).doesNotHaveDuplicates();

            Point dead = points(user).stream().filter(point -> point.text().startsWith("Open dead letters in shop.dlq: 3.")).findAny()
                    .orElseThrow(AssertionError::new);
            assertThat(dead.page()).isEqualTo("/milena/dead-letter-topic?name=shop.dlq");

            assertThat(page("/milena/overview", user).get(Overview.class).getTopicCount()).isEqualTo(topics)
                    .isEqualTo(page("/milena/topics", user).get(TopicList.class).getPage().total());

            int counted = page("/milena/overview", user).get(Backlog.class).getGroupCount();
            GroupList list = page("/milena/groups", user).get(GroupList.class);
            list.load();
            assertThat(counted).isEqualTo(groups).isEqualTo(list.getPage().total());
        });
    }

    @ParameterizedTest
    @CsvSource({"ClusterMonitoring, problems", "ClusterMonitoring, summaries", "ClusterMonitoring, transactions", "ClusterMonitoring, configWarnings",
        "GroupOperations, troubles", "GroupOperations, overview", "GroupOperations, retention", "TopicOperations, tieredStorage",
        "TopicOperations, overview", "BrokerOperations, replication", "ClusterMonitoring, pendingCommits"})
    void aSourceThatFailsIsUnknownAndHidesNoOther(String source, String operation) {
        Class<?> type = Map.of("ClusterMonitoring", ClusterMonitoring.class, "GroupOperations", GroupOperations.class,
                "TopicOperations", TopicOperations.class, "BrokerOperations", BrokerOperations.class).get(source);
        Wait.untilAsserted("the overview", () -> assertThat(failing(type, operation).get(Attention.class).getPoints()).extracting(Point::text)
                .contains("Some checks could not run. It is down").anyMatch(text -> text.contains("with replication factor 1")));
    }

    private static <T> PageBeans failing(Class<T> type, String operation) {
        PageBeans beans = page("/milena/overview", PageBeans.ADMINISTRATOR);
        T real = beans.get(type);
        return beans.with(type, type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) ->
                method.getName().equals(operation) ? CompletableFuture.failedFuture(new OperationException((short) -1, "DOWN", true, "It is down"))
                        : method.invoke(real, arguments))));
    }
}
