package org.milena.tests.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.milena.testing.Wait;
import org.milena.tests.acceptance.cluster.Administrator;
import org.milena.tests.acceptance.cluster.Cluster;
import org.milena.tests.acceptance.cluster.User;

/**
 * Each transaction writes a transfer to a tiered topic, and the new balances of its two accounts to a compacted one. Every fifth is aborted. All
 * balances begin at 0.
 */
final class Transfers implements Workload {

    private static final String TRANSFERS = "transfers";
    private static final String BALANCES = "balances";
    private static final String TELLER = "teller";
    private static final int ACCOUNTS = 8;

    private final Ledger ledger = new Ledger(TRANSFERS);
    private final Random random = new Random(1);
    /** After the last committed transfer. */
    private final Map<String, Long> balances = new TreeMap<>();
    private User teller;
    private int number;

    @Override
    public void create(Site site) throws Exception {
        Administrator administrator = site.administrator();
        administrator.createTopic(TRANSFERS, Map.of("remote.storage.enable", "true", "segment.ms", "3000", "local.retention.ms", "1"));
        administrator.createTopic(BALANCES, Map.of("cleanup.policy", "compact", "segment.ms", "3000", "min.cleanable.dirty.ratio", "0.01"));
        teller = administrator.createUser(TELLER);
        administrator.allow(teller, "topic", TRANSFERS, "write");
        administrator.allow(teller, "topic", BALANCES, "write");
        administrator.allow(teller, "transactional-id", TELLER, "write");
    }

    @Override
    public List<Loop> start(Site site) throws Exception {
        KafkaProducer<String, String> producer = Records.producer(site.login(teller.name(), teller.password()), Map.of("transactional.id", TELLER));
        producer.initTransactions();
        return List.of(new Loop("the teller", () -> transfer(producer), () -> producer.close(Duration.ZERO)));
    }

    private void transfer(KafkaProducer<String, String> producer) {
        int first = random.nextInt(ACCOUNTS);
        String from = "account-" + first;
        String to = "account-" + (first + 1 + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS;
        String transfer = from + " " + to + " " + (1 + random.nextInt(100)) + " #" + number++;
        Map<String, Long> next = new TreeMap<>(balances);
        apply(transfer, next);
        boolean commits = number % 5 != 0;
        if (commits) {
            ledger.begin(transfer);
        }
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(BALANCES, from, String.valueOf(next.get(from))));
        producer.send(new ProducerRecord<>(TRANSFERS, number % 3, null, transfer));
        producer.send(new ProducerRecord<>(BALANCES, to, String.valueOf(next.get(to))));
        producer.flush();
        if (commits) {
            producer.commitTransaction();
            ledger.acknowledge(transfer);
            balances.putAll(next);
        } else {
            producer.abortTransaction();
        }
    }

    private static void apply(String transfer, Map<String, Long> accounts) {
        String[] fields = transfer.split(" ");
        accounts.merge(fields[0], -Long.parseLong(fields[2]), Long::sum);
        accounts.merge(fields[1], Long.parseLong(fields[2]), Long::sum);
    }

    /** Waits until the first transfers are only in the bucket, and the first balances are compacted. */
    void awaitTieringAndCompaction(Site site) {
        TopicPartition partition = new TopicPartition(TRANSFERS, 0);
        Wait.until("a transfer that is only in the bucket", Cluster.TIMEOUT, () -> site.administrator().kafka()
                .listOffsets(Map.of(partition, OffsetSpec.earliestLocal())).partitionResult(partition).get().offset() > 0);
        Wait.until("a compaction", Cluster.TIMEOUT, () -> {
            int written = 2 * ledger.acknowledgedBefore(Ledger.NO_LOSS).size();
            return Records.committed(site, BALANCES).size() < written;
        });
    }

    @Override
    public void verify(Site site, long pointMs) throws Exception {
        List<String> transfers = Records.committedValues(site, TRANSFERS);
        ledger.assertRestored(transfers, pointMs);
        Map<String, Long> stored = new TreeMap<>();
        for (ConsumerRecord<String, String> record : Records.committed(site, BALANCES)) {
            stored.put(record.key(), Long.valueOf(record.value()));
        }
        balances.clear();
        transfers.forEach(transfer -> apply(transfer, balances));
        assertThat(stored.values().stream().mapToLong(Long::longValue).sum()).as("the sum of %s", stored).isZero();
        assertThat(stored).as("the balances, against the sums of the transfers").isNotEmpty().isEqualTo(balances);

        try (KafkaProducer<String, String> producer = Records.producer(site.login(teller.name(), teller.password()), Map.of())) {
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>(Jobs.QUEUE, "denied")).get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
    }
}
