package org.milena.tests.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.milena.testing.Wait;
import org.milena.tests.acceptance.cluster.Administrator;
import org.milena.tests.acceptance.cluster.Cluster;
import org.milena.tests.acceptance.cluster.User;

/** A queue whose worker keeps a backlog. After a restore, it must get exactly the jobs that it had not accepted at the point. */
final class Jobs implements Workload {

    /** The topic and the share group. */
    static final String QUEUE = "jobs";

    private static final int BACKLOG = 20;

    private final Ledger sent = new Ledger(QUEUE);
    private final Ledger accepted = new Ledger("accepted jobs");
    private User user;
    private int number;

    @Override
    public void create(Site site) throws Exception {
        Administrator administrator = site.administrator();
        administrator.createTopic(QUEUE, Map.of());
        user = administrator.createUser("worker");
        administrator.allow(user, "topic", QUEUE, "read", "write");
        administrator.allow(user, "group", QUEUE, "read");
        administrator.kafka().incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, QUEUE),
                List.of(new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET)))).all().get();
    }

    @Override
    public List<Loop> start(Site site) throws Exception {
        KafkaProducer<String, String> producer = Records.producer(site.login(user.name(), user.password()), Map.of());
        KafkaShareConsumer<String, String> worker = join(site, 2);
        AtomicInteger backlog = new AtomicInteger();
        return List.of(new Loop("the sender of jobs", () -> {
            String job = "job-" + number++;
            sent.begin(job);
            producer.send(new ProducerRecord<>(QUEUE, number % 3, null, job)).get();
            sent.acknowledge(job);
            backlog.incrementAndGet();
        }, () -> producer.close(Duration.ZERO)), new Loop("the worker", () -> {
            if (backlog.get() > BACKLOG) {
                backlog.addAndGet(-work(worker).size());
            }
        }, () -> worker.close(Duration.ZERO)));
    }

    private KafkaShareConsumer<String, String> join(Site site, int batchSize) throws Exception {
        KafkaShareConsumer<String, String> member = new KafkaShareConsumer<>(site.login(user.name(), user.password()).clientConfig(Map.of(
                "group.id", QUEUE, "share.acknowledgement.mode", "explicit", "max.poll.records", batchSize, "fetch.max.wait.ms", 100)),
                new StringDeserializer(), new StringDeserializer());
        member.subscribe(List.of(QUEUE));
        return member;
    }

    /** Accepts the jobs of one poll, and returns them. */
    private List<String> work(KafkaShareConsumer<String, String> worker) {
        ConsumerRecords<String, String> jobs = worker.poll(Duration.ofMillis(200));
        List<String> values = new ArrayList<>();
        for (ConsumerRecord<String, String> job : jobs) {
            values.add(job.value());
            accepted.begin(job.value());
            worker.acknowledge(job);
        }
        worker.commitSync().forEach((partition, error) -> {
            if (error.isEmpty()) {
                jobs.records(partition.topicPartition()).forEach(job -> accepted.acknowledge(job.value()));
            }
        });
        return values;
    }

    void awaitAcceptedJobs() {
        int before = accepted.acknowledgedBefore(Ledger.NO_LOSS).size();
        Wait.until("accepted jobs", Cluster.TIMEOUT, () -> accepted.acknowledgedBefore(Ledger.NO_LOSS).size() > before);
    }

    @Override
    public void verify(Site site, long pointMs) throws Exception {
        List<String> jobs = Records.committedValues(site, QUEUE);
        sent.assertRestored(jobs, pointMs);
        List<String> delivered = drain(site);
        assertThat(delivered).as("the backlog").isNotEmpty();
        accepted.assertRestored(jobs.stream().filter(job -> !delivered.contains(job)).toList(), pointMs);
        for (String job : delivered) {
            accepted.begin(job);
            accepted.acknowledge(job);
        }
    }

    private List<String> drain(Site site) throws Exception {
        List<String> delivered = new ArrayList<>();
        try (KafkaShareConsumer<String, String> worker = join(site, 500)) {
            Wait.untilAsserted("an empty queue", Cluster.TIMEOUT, () -> {
                for (ConsumerRecord<String, String> job : worker.poll(Duration.ofMillis(200))) {
                    delivered.add(job.value());
                    worker.acknowledge(job);
                }
                worker.commitSync();
                assertThat(site.administrator().kafka().listShareGroupOffsets(Map.of(QUEUE, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(QUEUE).get().values()).hasSize(3).allSatisfy(offsets -> assertThat(offsets.lag()).hasValue(0L));
            });
        }
        return delivered;
    }
}
