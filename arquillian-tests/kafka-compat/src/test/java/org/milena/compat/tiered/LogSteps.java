package org.milena.compat.tiered;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.milena.compat.tiered.ObservedTopic.START;
import static org.milena.compat.tiered.ObservedTopic.TIERED;

import org.apache.kafka.clients.admin.OffsetSpec;

/** The part of the program that writes and reads tiered topics. Each step waits for a state that the broker's background work does not change. */
final class LogSteps {

    private static final long YEAR_MS = 365L * 24 * 60 * 60 * 1000;

    private final Clients clients;
    private final Transcript transcript;

    LogSteps(Clients clients, Transcript transcript) {
        this.clients = clients;
        this.transcript = transcript;
    }

    private ObservedTopic topic(String name) {
        return new ObservedTopic(clients, transcript, name);
    }

    /** Returns when the broker has applied all earlier config changes, and has uploaded and deleted a segment of another topic since. */
    private void awaitBackgroundWork(String witness) throws Exception {
        topic(witness).create(TIERED).append(4).awaitRemoteBelow(15);
    }

    void notTiered(String name) throws Exception {
        ObservedTopic topic = topic(name).create("local.retention.bytes=1");
        topic.offsets("empty");
        topic.append(4).offsets("filled");
        topic.deleteRecords(7);
        topic.offsets("after DeleteRecords");
    }

    void reads() throws Exception {
        ObservedTopic topic = topic("history").create(TIERED);
        topic.offsets("empty");
        topic.times("empty", 0);
        topic.append(2).offsets("before the first upload");
        topic.append(8).awaitRemoteBelow(45).offsets("settled");
        topic.read("settled", 0, 3, 14, 15, 22, 44, 45, 47, 50, 51);
        topic.times("settled", -1, 0, 3, 5, 2004, 2005, 8004, 8005, 9004, 9005);
        topic.size("settled", 1);
        topic.share("settled", READ_UNCOMMITTED, 49);
    }

    void compression() throws Exception {
        ObservedTopic topic = topic("compressed").create(TIERED);
        for (String type : new String[] {"gzip", "snappy", "lz4", "zstd", "none"}) {
            topic.append(2, "compression.type", type);
        }
        topic.awaitRemoteBelow(45).read("settled", 0, 2, 13, 27, 38, 46);
        topic.times("settled", 2, 2003, 5004, 7001);
    }

    void unorderedTimestamps() throws Exception {
        ObservedTopic topic = topic("unordered").create(TIERED);
        try (BatchWriter writer = new BatchWriter(clients, topic.name)) {
            for (long time : new long[] {3000, 1000, 2000, 500, 9000, 4000, 8000, 9000, 100, 5000}) {
                writer.write(START + time);
            }
        }
        topic.awaitRemoteBelow(45).offsets("settled", -3);
        topic.times("settled", 0, 1002, 3004, 3005, 5000, 8002, 9003, 9005);
    }

    void transactions() throws Exception {
        ObservedTopic topic = topic("transactions").create(TIERED);
        try (BatchWriter first = transactional(topic, "first"); BatchWriter second = transactional(topic, "second")) {
            first.producer.beginTransaction();
            second.producer.beginTransaction();
            for (int i = 0; i < 2; i++) {
                first.write(START + i * 20);
                second.write(START + i * 20 + 10);
            }
            end(topic, second, true);
            // The first transaction is aborted two segments after its last record.
            topic.append(5);
            end(topic, first, false);

            // A committed and an aborted transaction begin in the last remote segment, and end in the local one.
            first.producer.beginTransaction();
            second.producer.beginTransaction();
            first.write(START + 100);
            second.write(START + 110);
            first.write(START + 120);
            second.write(START + 130);
            topic.awaitRemoteBelow(47);
            awaitBackgroundWork("witness-of-open-transactions");
            topic.offsets("with open transactions", -1, -2, -4, -5, -6);
            topic.read("with open transactions", READ_COMMITTED, 0);
            end(topic, first, true);
            end(topic, second, false);
        }
        topic.append(1).awaitStableOffset(74);
        topic.awaitRemoteBelow(62).offsets("settled", -1, -2, -4, -5, -6);
        readTransactions("settled");
        topic.share("settled", READ_COMMITTED, 73);
    }

    private void readTransactions(String state) throws Exception {
        topic("transactions").read(state, READ_UNCOMMITTED, 0, 20, 53);
        topic("transactions").read(state, READ_COMMITTED, 0, 2, 12, 16, 20, 33, 46, 53, 58, 62, 64);
    }

    private BatchWriter transactional(ObservedTopic topic, String id) {
        BatchWriter writer = new BatchWriter(clients, topic.name, "transactional.id", id, "transaction.timeout.ms", "900000");
        writer.producer.initTransactions();
        return writer;
    }

    /** Waits for the marker, so that it has the same offset in every run. */
    private static void end(ObservedTopic topic, BatchWriter writer, boolean commit) throws Exception {
        long end = topic.offset(OffsetSpec.latest());
        if (commit) {
            writer.producer.commitTransaction();
        } else {
            writer.producer.abortTransaction();
        }
        topic.awaitOffset("end", OffsetSpec.latest(), end + 1);
    }

    void deleteRecords() throws Exception {
        ObservedTopic topic = topic("truncated").create(TIERED).append(10).awaitRemoteBelow(45);
        topic.deleteRecords(22);
        topic.deleteRecords(3);
        topic.deleteRecords(51);
        topic.offsets("starts in the remote part");
        topic.read("starts in the remote part", 0, 15, 21, 22, 30);
        topic.times("starts in the remote part", 0, 4002, 4003);

        topic = topic("emptied").create(TIERED).append(4).awaitRemoteBelow(15);
        topic.deleteRecords(17);
        topic.offsets("starts in the local part");
        topic.read("starts in the local part", 14, 16, 17);
        topic.append(3).awaitRemoteBelow(30).offsets("uploaded again");
        topic.read("uploaded again", 16, 17);
    }

    void retentionBySize() throws Exception {
        ObservedTopic topic = topic("by-size").create(TIERED).append(13).awaitRemoteBelow(60);
        // Without its first two segments, the log has seven batches. Without the third, it would be below the limit.
        topic.alter("retention.bytes=1900000");
        topic.awaitOffset("start", OffsetSpec.earliest(), 30);
        awaitBackgroundWork("witness-of-size");
        topic.offsets("expired");
        topic.read("expired", 29, 30);
    }

    void retentionByTime() throws Exception {
        ObservedTopic topic = topic("by-time").create(TIERED);
        try (BatchWriter writer = new BatchWriter(clients, topic.name)) {
            for (int i = 0; i < 4; i++) {
                writer.write(START - 10 * YEAR_MS + i * 1000);
            }
        }
        topic.append(6).awaitRemoteBelow(45);
        topic.alter("retention.ms=" + (System.currentTimeMillis() - START + 5 * YEAR_MS));
        topic.awaitOffset("start", OffsetSpec.earliest(), 15);
        awaitBackgroundWork("witness-of-time");
        topic.offsets("partly expired");
        topic.read("partly expired", 14, 15);

        topic.alter("retention.ms=1000");
        topic.awaitOffset("start", OffsetSpec.earliest(), 50);
        topic.offsets("expired", -1, -2, -3, -4, -6);
        topic.read("expired", 49, 50);
    }

    void localRetentionByTime() throws Exception {
        ObservedTopic topic = topic("quiet").create("remote.storage.enable=true").append(4);
        topic.awaitOffset("last tiered offset", OffsetSpec.latestTiered(), 14);
        topic.offsets("uploaded and still local");
        topic.size("uploaded and still local", 4);
        topic.alter("local.retention.ms=1000");
        topic.awaitRemoteBelow(20).offsets("all remote");
        topic.read("all remote", 0, 19, 20);
        topic.times("all remote", 3004, 3005);
        topic.size("all remote", 0);
    }

    void copyLag() throws Exception {
        ObservedTopic topic = topic("lagging").create("remote.storage.enable=true remote.copy.lag.ms=-1 remote.copy.lag.bytes=1000000").append(10);
        topic.awaitOffset("last tiered offset", OffsetSpec.latestTiered(), 29);
        awaitBackgroundWork("witness-of-lag");
        topic.offsets("by size", -4, -5, -6);
        topic.alter("remote.copy.lag.ms=1000");
        topic.awaitOffset("last tiered offset", OffsetSpec.latestTiered(), 44);
        topic.offsets("by time", -4, -5, -6);
    }

    void copyDisabled() throws Exception {
        ObservedTopic topic = topic("paused").create(TIERED).append(7).awaitRemoteBelow(30);
        topic.alter("remote.log.copy.disable=true local.retention.bytes");
        awaitBackgroundWork("witness-of-pause");
        topic.append(6);
        awaitBackgroundWork("witness-of-no-upload");
        topic.offsets("read-only");
        topic.read("read-only", 0, 29);
        topic.size("read-only", 7);
        topic.alter("retention.bytes=2800000");
        topic.awaitOffset("start", OffsetSpec.earliest(), 15);
        topic.read("read-only and expired", 14, 15);
        // Kafka sometimes deletes a segment too many if a size limit applies while the uploads catch up.
        topic.alter("retention.bytes");
        awaitBackgroundWork("witness-of-no-limit");
        topic.alter("remote.log.copy.disable=false local.retention.bytes=1");
        topic.awaitRemoteBelow(60).offsets("resumed");
        topic.read("resumed", 15, 31);
    }

    void disabled() throws Exception {
        ObservedTopic topic = topic("disabled").create(TIERED).append(7).awaitRemoteBelow(30);
        topic.alter("remote.storage.enable=false remote.log.delete.on.disable=true");
        topic.awaitOffset("start", OffsetSpec.earliest(), 30);
        topic.append(3);
        awaitBackgroundWork("witness-of-disabling");
        topic.offsets("disabled");
        topic.read("disabled", 0, 29, 30);
        topic.times("disabled", 0);
        topic.alter("remote.storage.enable=true");
        topic.awaitRemoteBelow(45).offsets("enabled again");
        topic.read("enabled again", 29, 30);
    }

    /** Every batch has the same keys, so compaction leaves one. It would keep an idempotent producer's last header until the producer expires. */
    void compactedAndTiered() throws Exception {
        ObservedTopic topic = topic("converted").create(TIERED).append(4, "enable.idempotence", "false").awaitRemoteBelow(15);
        topic.alter("remote.storage.enable=false remote.log.delete.on.disable=true cleanup.policy=compact min.cleanable.dirty.ratio=0.01");
        topic.awaitOffset("start", OffsetSpec.earliest(), 15);
        topic.append(3).size("compacted", 2);
        topic.read("compacted", 14, 15);
        awaitBackgroundWork("witness-of-compaction");
        topic.alter("remote.storage.enable=true cleanup.policy=delete");
        topic.awaitRemoteBelow(30).offsets("tiered after compaction");
        topic.read("tiered after compaction", 15, 27);
    }

    void enabledLater() throws Exception {
        ObservedTopic topic = topic("late").create("").append(7);
        topic.deleteRecords(17);
        topic.alter(TIERED);
        topic.awaitRemoteBelow(30).offsets("enabled");
        topic.read("enabled", 16, 17, 29);
    }

    void recreated() throws Exception {
        ObservedTopic topic = topic("recreated").create(TIERED).append(7).awaitRemoteBelow(30);
        topic.delete();
        topic.create(TIERED).offsets("empty");
        try (BatchWriter writer = new BatchWriter(clients, topic.name)) {
            for (int i = 0; i < 4; i++) {
                writer.write(START + 50_000 + i * 1000);
            }
        }
        topic.awaitRemoteBelow(15).offsets("filled");
        topic.read("filled", 0, 21);
    }

    void afterRestart() throws Exception {
        ObservedTopic topic = topic("history").awaitRemoteBelow(45);
        topic.offsets("restarted");
        topic.read("restarted", 0, 22);
        topic.times("restarted", 2004);
        topic.append(3).awaitRemoteBelow(60).offsets("uploaded in a later epoch");
        topic.read("uploaded in a later epoch", 0, 48, 52);
        topic.times("uploaded in a later epoch", 9004, 9005);

        topic("transactions").awaitRemoteBelow(62);
        readTransactions("restarted");
        topic("quiet").awaitRemoteBelow(20).offsets("restarted", -1, -2, -4, -5, -6);
        topic("quiet").read("restarted", 0);
        topic("truncated").awaitRemoteBelow(45).offsets("restarted", -2);
        topic("truncated").read("restarted", 21, 22);
        topic("by-size").awaitRemoteBelow(60).read("restarted", 29, 30);
        topic("disabled").awaitRemoteBelow(45).read("restarted", 29, 30);
    }
}
