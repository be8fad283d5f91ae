package org.milena.broker.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.LogIntegrity;
import org.milena.broker.log.LogRead;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemoteReadException;
import org.milena.broker.log.TransactionEnd;
import org.milena.broker.replication.Partition;

/**
 * A partition of the {@link DamageSimulation}, with plain records, committed and aborted transactions, and DeleteRecords. It remembers every record
 * as it was when it was committed, and compares the replicas with that.
 */
final class SimCheckedTopic {

    private static final long PRODUCER = 7_000;
    private static final int KEYS = 8;

    final TopicPartition partition;
    private final SimCluster cluster;
    private final Random random;
    private final boolean isCompacted;
    private final List<KeyedEntry> committed = new ArrayList<>();
    private final Map<Long, String> acknowledged = new TreeMap<>();
    /** By base offset, as the first replica that was checked had them. */
    private final Map<Long, String> batches = new TreeMap<>();
    private long deletableBelow;
    private short producerEpoch;
    /** How the open transaction is to end; null between transactions. */
    private TransactionEnd open;
    private int number;

    SimCheckedTopic(SimCluster cluster, String name, boolean isCompacted) {
        this.cluster = cluster;
        this.random = cluster.random;
        this.partition = new TopicPartition(name, 0);
        this.isCompacted = isCompacted;
    }

    Optional<Partition> leader() {
        return cluster.nodes.stream().filter(SimNode::isResponsive).map(node -> node.replicas.led(partition.topic(), 0))
                .filter(leader -> leader != null && leader.online() && !leader.awaitsRemoteLog()).findFirst();
    }

    void write() {
        leader().ifPresent(leader -> {
            try {
                int event = random.nextInt(24);
                if (event == 0 && !isCompacted) {
                    deleteRecords(leader);
                } else if (event < 10) {
                    transact(leader);
                } else {
                    append(leader);
                }
            } catch (ApiException refused) {
                cluster.trace(() -> partition + " refuses: " + refused);
            }
        });
    }

    private void append(Partition leader) {
        SimpleRecord[] records = records();
        long offset = leader.log().logEndOffset();
        leader.append(MemoryRecords.withRecords(Compression.NONE, records).buffer(), AppendOrigin.CLIENT, -1, error -> {
            if (error == null) {
                acknowledged.put(offset, records[0].value() == null ? null : Utils.utf8(records[0].value()));
            }
        });
    }

    private SimpleRecord[] records() {
        SimpleRecord[] records = new SimpleRecord[1 + random.nextInt(3)];
        for (int i = 0; i < records.length; i++) {
            byte[] value = isCompacted && random.nextInt(4) == 0 ? null : Utils.utf8(partition.topic() + " " + number);
            records[i] = new SimpleRecord(cluster.world.millis(), Utils.utf8("key " + (number++ / KEYS + random.nextInt(KEYS))), value);
        }
        return records;
    }

    private void deleteRecords(Partition leader) {
        long start = Math.min(Math.min(leader.log().logStartOffset() + 1 + random.nextInt(6), leader.lastStableOffset()), committed.size());
        deletableBelow = Math.max(deletableBelow, start);
        leader.log().advanceLogStart(start);
    }

    private void transact(Partition leader) {
        TransactionEnd end = open;
        if (end != null) {
            leader.endTransaction(end, false, error -> open = error == null && open == end ? null : open);
            return;
        }
        producerEpoch += 2; // The search for hanging transactions aborts with the next epoch.
        open = new TransactionEnd(PRODUCER, (short) (producerEpoch + 1), 0, random.nextBoolean(), (short) 1);
        leader.append(MemoryRecords.withTransactionalRecords(Compression.NONE, PRODUCER, producerEpoch, 0, records()).buffer(), AppendOrigin.CLIENT,
                -1, leader.log().expectTransaction(PRODUCER, producerEpoch, 0, false), error -> { });
    }

    /** Remembers the newly committed records. It is called before they can be compacted or damaged. */
    void observe() {
        cluster.nodes.stream().filter(SimNode::running).flatMap(node -> node.findLog(partition).stream()).forEach(log -> {
            try {
                while (committed.size() >= log.localStartOffset() && committed.size() < log.highWatermark()) {
                    List<KeyedEntry> next = read(log, committed.size(), log.highWatermark());
                    if (next.isEmpty() || next.get(0).offset() != committed.size()) {
                        return;
                    }
                    committed.addAll(next);
                }
            } catch (ApiException damaged) { // Another replica has them.
                cluster.trace(() -> partition + " is not observed: " + damaged);
            }
        });
    }

    private static List<KeyedEntry> read(PartitionLog log, long offset, long end) {
        LogRead read = log.read(offset, 1 << 20, end, true);
        try {
            read.verify();
        } catch (ApiException e) {
            read.release();
            throw e;
        }
        return KeyedEntry.of(SimPeers.copy(read)).stream().filter(entry -> entry.offset() >= offset).toList();
    }

    /** A read of any replica, as the broker's own readers do it, gives the right records or an error. */
    void checkRandomRead() {
        SimNode node = cluster.randomNode();
        PartitionLog log = node.running() ? node.findLog(partition).orElse(null) : null;
        long end = log == null ? 0 : Math.min(log.highWatermark(), committed.size());
        if (log == null || isCompacted || log.localStartOffset() >= end || LogIntegrity.of(log).orElseThrow().isSuspect()) {
            return;
        }
        long offset = random.nextLong(log.localStartOffset(), end);
        try {
            List<KeyedEntry> found = read(log, offset, end);
            List<KeyedEntry> expected = committed.subList((int) offset, (int) offset + found.size());
            Invariant.DURABILITY.check(found.equals(expected), () -> partition + " returns " + found + " in place of " + expected);
            checkAborted(log, offset, offset + found.size());
        } catch (ApiException refused) {
            cluster.trace(() -> partition + " refuses a read: " + refused);
        }
    }

    private void checkAborted(PartitionLog log, long from, long to) {
        List<Long> firstOffsets = log.abortedTransactions(from, to).stream().map(each -> each.firstOffset()).toList();
        List<KeyedEntry> transaction = new ArrayList<>();
        for (KeyedEntry entry : committed.subList(0, (int) Math.min(committed.size(), log.highWatermark()))) {
            if (entry.kind() == LogEntry.Kind.TRANSACTIONAL) {
                transaction.add(entry);
            } else if (entry.isMarker()) {
                boolean isRead = transaction.stream().anyMatch(each -> each.offset() >= from && each.offset() < to);
                boolean isListed = isRead && firstOffsets.stream().anyMatch(first -> first >= transaction.get(0).offset() && first < entry.offset());
                Invariant.ISOLATION.check(!isRead || isListed == (entry.kind() == LogEntry.Kind.ABORT),
                        () -> partition + " lists the aborted transactions " + firstOffsets + " for the one that ends with " + entry);
                transaction.clear();
            }
        }
    }

    /** Ends the open transaction. True once all replicas have all records. */
    boolean settles() {
        Partition leader = leader().orElse(null);
        if (leader == null) {
            return false;
        }
        if (open != null) {
            try {
                transact(leader);
            } catch (ApiException refused) {
                cluster.trace(() -> partition + " refuses: " + refused);
            }
            return false;
        }
        long end = leader.log().logEndOffset();
        return cluster.nodes.stream().allMatch(node -> node.findLog(partition).filter(log -> log.highWatermark() == end).isPresent());
    }

    /** Checks all records of the leader, including those in remote storage. False while a download is pending. */
    boolean checkLeader() {
        PartitionLog log = leader().orElseThrow().log();
        try {
            checkRecords(log, deletableBelow, partition + " of the leader");
            return true;
        } catch (RemoteReadException pending) {
            return false;
        }
    }

    /** After {@link #settles}, every replica has every record. It is read as for a consumer, without a check. */
    void checkReplicas() {
        acknowledged.forEach((offset, value) -> Invariant.DURABILITY.check(offset < committed.size()
                && Objects.equals(value, committed.get(offset.intValue()).value()), () -> partition + " has lost offset " + offset));
        for (SimNode node : cluster.nodes) {
            PartitionLog log = node.log(partition);
            String name = partition + " of broker " + node.id;
            Invariant.DURABILITY.check(log.logStartOffset() <= deletableBelow && log.logEndOffset() == committed.size(),
                    () -> name + " has offsets " + log.logStartOffset() + " to " + log.logEndOffset() + " of " + deletableBelow + " to "
                            + committed.size());
            if (isCompacted) {
                Map<String, String> table = CommittedTable.of(log, 0);
                Invariant.DURABILITY.check(table.equals(expectedTable()), () -> name + " has " + table + " in place of " + expectedTable());
                continue;
            }
            checkRecords(log, Math.max(log.localStartOffset(), deletableBelow), name);
            checkBatches(log, name);
        }
    }

    /** The checksum covers what the comparison of the records leaves out, and no checksum covers the epoch. */
    private void checkBatches(PartitionLog log, String name) {
        for (long offset = Math.max(log.localStartOffset(), deletableBelow); offset < log.logEndOffset();) {
            for (RecordBatch batch : SimPeers.copy(log.read(offset, 1 << 20, log.logEndOffset(), true)).batches()) {
                String found = "epoch " + batch.partitionLeaderEpoch() + " and checksum " + batch.checksum();
                String known = batches.computeIfAbsent(batch.baseOffset(), first -> found);
                Invariant.DURABILITY.check(found.equals(known), () -> name + " has " + found + " at " + batch.baseOffset() + ", not " + known);
                offset = batch.nextOffset();
            }
        }
    }

    private void checkRecords(PartitionLog log, long from, String name) {
        List<KeyedEntry> found = KeyedEntry.read(log, from, log.logEndOffset());
        Invariant.DURABILITY.check(found.equals(committed.subList((int) from, committed.size())), () -> name + " has " + found);
        checkAborted(log, from, log.logEndOffset());
    }

    private Map<String, String> expectedTable() {
        return KeyedEntry.live(committed).stream().collect(Collectors.toMap(KeyedEntry::key, KeyedEntry::value));
    }
}
