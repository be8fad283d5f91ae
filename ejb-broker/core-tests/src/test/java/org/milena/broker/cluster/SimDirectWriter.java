package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.TransactionEnd;
import org.milena.broker.log.TransactionGuard;
import org.milena.broker.replication.Partition;

/**
 * Appends records and markers to whichever broker takes itself for the leader of partition 0 of a topic. It is the coordinator of its own
 * transactions, so that they go on whatever disks are lost. Each batch has one record, and each transaction a producer id of its own.
 */
final class SimDirectWriter {

    /** @param previousEpoch of the record before it in the leader's log, or -1 */
    record Written(LogEntry entry, long timestamp, int previousEpoch) {
    }

    /** What a coordinator knows, and a backup therefore has. */
    record Transaction(long producerId, int records, Boolean commits) {
    }

    private static final short VERSION = 1;

    private final String topic;
    private final Random random;
    private final Consumer<Written> onAcknowledged;
    private final Map<String, Written> written = new HashMap<>();
    private final Map<Long, Transaction> unfinished = new LinkedHashMap<>();
    private long nextProducerId = 1_000;
    private int values;

    SimDirectWriter(String topic, Random random, Consumer<Written> onAcknowledged) {
        this.topic = topic;
        this.random = random;
        this.onAcknowledged = onAcknowledged;
    }

    /** Null for a marker. */
    Written writeOf(LogEntry entry) {
        return entry.isMarker() ? null : written.get(entry.value());
    }

    List<Transaction> unfinished() {
        return List.copyOf(unfinished.values());
    }

    /** A restored coordinator aborts the undecided transactions when they time out. */
    void restore(List<Transaction> backup) {
        unfinished.clear();
        backup.forEach(each -> unfinished.put(each.producerId(), new Transaction(each.producerId(), 0, Boolean.TRUE.equals(each.commits()))));
    }

    /** Sends the markers that are due, and perhaps a record. */
    void step(SimNode node, long nowMs, boolean produces) {
        try {
            Partition leader = node.replicas.partition(topic, 0);
            unfinished().stream().filter(each -> each.commits() != null).forEach(each -> end(leader, each));
            if (produces) {
                produce(leader, nowMs);
            }
        } catch (ApiException retriable) {
            assertThat(retriable).isInstanceOf(RetriableException.class);
        }
    }

    /** Aborts all that is open, as an operator does with a transaction whose marker was lost. */
    void abortOpen(PartitionLog log) {
        log.activeProducers().stream().filter(producer -> producer.currentTxnStartOffset() >= 0).forEach(producer ->
                unfinished.merge(producer.producerId(), new Transaction(producer.producerId(), 0, false),
                        (known, aborted) -> known.commits() == null ? aborted : known));
    }

    private void end(Partition leader, Transaction transaction) {
        leader.endTransaction(new TransactionEnd(transaction.producerId(), (short) 1, 0, transaction.commits(), VERSION), false, error -> {
            if (error == null) {
                unfinished.remove(transaction.producerId(), transaction);
            }
        });
    }

    private void produce(Partition leader, long nowMs) {
        SimpleRecord record = new SimpleRecord(nowMs, Utils.utf8("r" + values++));
        Transaction open = unfinished.values().stream().filter(each -> each.commits() == null).findFirst().orElse(null);
        if (random.nextInt(3) > 0) {
            append(leader, MemoryRecords.withRecords(Compression.NONE, record), null, nowMs);
        } else if (open != null && (random.nextBoolean() || !isOpenIn(leader.log(), open))) {
            unfinished.put(open.producerId(), new Transaction(open.producerId(), open.records(), random.nextInt(3) > 0));
        } else {
            Transaction transaction = open != null ? open : new Transaction(nextProducerId++, 0, null);
            TransactionGuard guard = leader.log().expectTransaction(transaction.producerId(), (short) 0, transaction.records(), false);
            append(leader, MemoryRecords.withTransactionalRecords(Compression.NONE, transaction.producerId(), (short) 0, transaction.records(),
                    record), guard, nowMs);
            unfinished.put(transaction.producerId(), new Transaction(transaction.producerId(), transaction.records() + 1, null));
        }
    }

    private static boolean isOpenIn(PartitionLog log, Transaction transaction) {
        return log.activeProducers().stream().anyMatch(producer -> producer.producerId() == transaction.producerId()
                && producer.currentTxnStartOffset() >= 0 && producer.lastSequence() == transaction.records() - 1);
    }

    private void append(Partition leader, MemoryRecords batch, TransactionGuard guard, long nowMs) {
        PartitionLog log = leader.log();
        long offset = log.logEndOffset();
        int previousEpoch = offset > log.logStartOffset() ? log.epochForOffset(offset - 1).orElse(-1) : -1;
        List<Written> pending = new ArrayList<>();
        boolean[] isCommitted = new boolean[1];
        leader.append(batch.buffer(), AppendOrigin.CLIENT, -1, guard, error -> {
            isCommitted[0] = error == null;
            pending.stream().filter(each -> error == null).forEach(onAcknowledged);
        });
        Written write = new Written(LogEntry.read(log, offset, offset + 1).get(0), nowMs, previousEpoch);
        written.put(write.entry().value(), write);
        pending.add(write);
        if (isCommitted[0]) {
            onAcknowledged.accept(write);
        }
    }
}
