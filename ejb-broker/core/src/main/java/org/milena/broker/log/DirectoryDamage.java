package org.milena.broker.log;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;

/** The damage that was found and repaired in one log directory since the broker's start. Thread-safe; no I/O. */
public final class DirectoryDamage {

    private static final System.Logger LOG = System.getLogger(DirectoryDamage.class.getName());

    private final LongAdder findings = new LongAdder();
    private final LongAdder repairs = new LongAdder();
    private final Set<SegmentedLog> logs = ConcurrentHashMap.newKeySet();
    private final Set<SegmentedLog> uncompared = ConcurrentHashMap.newKeySet();
    private final Set<TopicPartition> unopened = ConcurrentHashMap.newKeySet();
    private volatile boolean hasLostRecords;
    private volatile boolean comparesTails;

    /** Whether a log has turned out at its start to lack records that it had. */
    public boolean hasLostRecords() {
        return hasLostRecords;
    }

    void onLostRecords() {
        hasLostRecords = true;
    }

    public long findings() {
        return findings.sum();
    }

    public long repairs() {
        return repairs.sum();
    }

    /** The open logs that need another replica, in the order of their names. */
    public List<PartitionLog> logs() {
        logs.removeIf(log -> log.closed() || log.directory().damage() != this);
        return logs.stream().filter(log -> !log.integrity().isSound()).sorted(Comparator.comparing(log -> log.topicPartition().toString()))
                .map(PartitionLog.class::cast).toList();
    }

    /** The open logs with batches {@linkplain LogIntegrity#uncomparedFrom to compare}, in the order of their names. */
    public List<PartitionLog> uncompared() {
        uncompared.removeIf(log -> log.closed() || log.integrity().uncomparedFrom() == LogIntegrity.ALL_COMPARED);
        return uncompared.stream().sorted(Comparator.comparing(log -> log.topicPartition().toString())).map(PartitionLog.class::cast).toList();
    }

    /** The broker is in a cluster. This must precede its first compaction. */
    public void expectComparisons() {
        comparesTails = true;
    }

    boolean comparesTails() {
        return comparesTails;
    }

    void awaitComparison(SegmentedLog log) {
        uncompared.add(log);
    }

    /** The partitions whose logs were too damaged to open, in the order of their names. */
    public List<TopicPartition> unopened() {
        return unopened.stream().sorted(Comparator.comparing(TopicPartition::toString)).toList();
    }

    /** A full disk or a second log of the partition is no damage. */
    void onLoadFailed(TopicPartition partition, Exception cause) {
        if (!(cause instanceof Disk.FullException || cause instanceof KafkaStorageException)) {
            onFinding();
            unopened.add(partition);
        }
    }

    void forgetUnopened(TopicPartition partition) {
        unopened.remove(partition);
    }

    void watch(SegmentedLog log) {
        logs.add(log);
    }

    void onFinding() {
        findings.increment();
    }

    void onRepair() {
        repairs.increment();
    }

    /** A file that can be derived from others was damaged. */
    void onFileRebuilt(Path file) {
        onFinding();
        onRepair();
        LOG.log(Level.WARNING, "{0} was missing or damaged, and has been rebuilt. No record was lost. Check the disk", file);
    }
}
