package org.milena.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.testing.Wait;
import org.milena.tests.broker.Cluster;
import org.milena.tests.wire.RawClient;

/**
 * What share groups observe during a rolling upgrade. Each group has a topic of its own name, and all brokers must be running.
 * A job's key is the first letter of its name, and a job whose name ends in "later" has a delivery time in three weeks.
 */
final class QueueUpgradeCheck {

    private static final String PLAIN = "plain-queue";
    private static final String ORDERED = "ordered-queue";

    private final String bootstrap;
    private final Admin admin;
    private final int brokers;
    private int plainJobs;
    private int orderedJobs;

    QueueUpgradeCheck(String bootstrap, Admin admin) {
        this.bootstrap = bootstrap;
        this.admin = admin;
        this.brokers = bootstrap.split(",").length;
    }

    /** Leaves accepted jobs, a delayed one, and one that waits behind it for its key. */
    void writeState() throws Exception {
        Cluster.get(admin.createTopics(List.of(new NewTopic(PLAIN, brokers, (short) brokers), new NewTopic(ORDERED, 1, (short) brokers))).all());
        configure(PLAIN, "share.auto.offset.reset", "earliest");
        configure(ORDERED, "share.auto.offset.reset", "earliest");
        configure(ORDERED, "milena.share.delayed.delivery.enable", "true");
        configure(ORDERED, "milena.share.key.order.enable", "true");
        send(ORDERED, 0, "b-later", "b1");
        assertGroupsContinue();
    }

    /** Both groups get the new jobs and no others, whichever releases their leaders and coordinators run. */
    void assertGroupsContinue() throws Exception {
        assertPlainGroupContinues();
        assertOrderedGroupContinues();
    }

    private void assertPlainGroupContinues() throws Exception {
        List<String> sent = new ArrayList<>();
        for (int partition = 0; partition < brokers; partition++) {
            sent.add("p" + plainJobs++);
            send(PLAIN, partition, sent.get(partition));
        }
        assertThat(drain(PLAIN, sent, 0).stream().flatMap(List::stream)).hasSameElementsAs(sent);
    }

    /** The jobs of one key arrive one at a time, and the two of {@link #writeState} keep waiting. */
    private void assertOrderedGroupContinues() throws Exception {
        String first = "a" + orderedJobs++;
        String second = "a" + orderedJobs++;
        send(ORDERED, 0, first, second);

        List<List<String>> polls = drain(ORDERED, List.of(first, second), 2);

        assertThat(polls.stream().filter(poll -> !poll.isEmpty()).distinct()).containsExactly(List.of(first), List.of(second));
    }

    /** Accepts jobs until the expected ones have arrived and only so many are unfinished. Returns the jobs of each poll. */
    private List<List<String>> drain(String queue, List<String> expected, long unfinished) {
        List<List<String>> polls = new ArrayList<>();
        try (KafkaShareConsumer<String, String> member = join(queue)) {
            Wait.untilAsserted("the jobs of " + queue, () -> {
                List<String> poll = new ArrayList<>();
                for (ConsumerRecord<String, String> job : member.poll(Duration.ofMillis(500))) {
                    poll.add(job.value());
                    member.acknowledge(job);
                }
                polls.add(poll);
                member.commitSync();
                assertThat(polls.stream().flatMap(List::stream)).containsAll(expected);
                assertThat(Cluster.get(admin.listShareGroupOffsets(Map.of(queue, new ListShareGroupOffsetsSpec())).partitionsToOffsetInfo(queue))
                        .values()).isNotEmpty().allSatisfy(offsets -> assertThat(offsets.lag()).hasValue(unfinished));
            });
        }
        return polls;
    }

    /** Returns when every broker has the config. */
    private void configure(String group, String key, String value) {
        Cluster.get(admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group),
                List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)))).all());
        DescribeConfigsRequestData request = new DescribeConfigsRequestData().setResources(List.of(new DescribeConfigsResource()
                .setResourceType(ConfigResource.Type.GROUP.id()).setResourceName(group).setConfigurationKeys(List.of(key))));
        for (String address : bootstrap.split(",")) {
            try (RawClient client = new RawClient(address)) {
                Wait.until(key + " on " + address, () -> client.<DescribeConfigsResponseData>send(request, 4).results().get(0).configs().stream()
                        .anyMatch(config -> value.equals(config.value())));
            }
        }
    }

    private void send(String topic, int partition, String... jobs) throws Exception {
        byte[] later = Long.toString(System.currentTimeMillis() + Duration.ofDays(21).toMillis()).getBytes(StandardCharsets.UTF_8);
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer())) {
            for (String job : jobs) {
                ProducerRecord<String, String> record = new ProducerRecord<>(topic, partition, job.substring(0, 1), job);
                if (job.endsWith("later")) {
                    record.headers().add("milena.deliver-at", later);
                }
                producer.send(record).get();
            }
        }
    }

    private KafkaShareConsumer<String, String> join(String queue) {
        KafkaShareConsumer<String, String> member = new KafkaShareConsumer<>(Map.of("bootstrap.servers", bootstrap, "group.id", queue,
                "share.acknowledgement.mode", "explicit"), new StringDeserializer(), new StringDeserializer());
        member.subscribe(List.of(queue));
        return member;
    }
}
