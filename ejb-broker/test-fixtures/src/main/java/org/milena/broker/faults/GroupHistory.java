package org.milena.broker.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records what the members of a consumer group have read and committed. It detects skipped records, committed records that are read again, and
 * partitions with two owners. A record's number is its position in the producer's sending order. Supports only topics without transactions.
 * Thread-safe.
 */
final class GroupHistory {

    /** The member that owned a partition in one generation or member epoch, and the lowest and highest offsets that it committed then. */
    private static final class Generation {
        private final String member;
        private long lowestCommit;
        private long highestCommit;

        private Generation(String member, long offset) {
            this.member = member;
            this.lowestCommit = offset;
            this.highestCommit = offset;
        }
    }

    private static final class Partition {
        /** Maps each offset that was read to the number of its record. {@link AcknowledgedOffsets} serves only as a growable array here. */
        private final AcknowledgedOffsets numbersByOffset = new AcknowledgedOffsets();
        private final Map<Integer, Generation> generations = new TreeMap<>();
        /** The offset whose commit was acknowledged last. */
        private long committed;
    }

    private final List<Partition> partitions = new ArrayList<>();
    private final List<String> ownershipConflicts = new ArrayList<>();
    private final List<String> readViolations = new ArrayList<>();

    GroupHistory(int partitionCount) {
        for (int i = 0; i < partitionCount; i++) {
            partitions.add(new Partition());
        }
    }

    /** One member's reads of one partition, from its assignment until its revocation. */
    final class Session {
        private final int partition;
        private final String member;
        /** Before the first read, the lowest offset that the member may start at. Afterwards, the offset that it must read next. */
        private long next;
        private boolean begun;

        private Session(int partition, String member) {
            this.partition = partition;
            this.member = member;
            this.next = partitions.get(partition).committed;
        }

        /** Records that the member has read the record with this offset and number. A read out of order is reported later, by {@link #verify}. */
        void recordRead(long offset, int number) {
            synchronized (GroupHistory.this) {
                if (!begun && offset < next) {
                    readViolations.add(member + " begins partition " + partition + " at " + offset + ", and " + next + " had been committed");
                } else if (begun && offset != next) {
                    readViolations.add(member + " reads " + offset + " of partition " + partition + " where " + next + " is next");
                }
                begun = true;
                next = offset + 1;
                partitions.get(partition).numbersByOffset.put((int) offset, number);
            }
        }
    }

    /** Starts tracking a member's reads of a partition. Must be called when the partition is assigned to the member. */
    synchronized Session beginSession(int partition, String member) {
        return new Session(partition, member);
    }

    /** Records an acknowledged commit whose generation is unknown. Such a commit is not checked for ownership conflicts. */
    synchronized void recordCommit(int partition, long offset) {
        partitions.get(partition).committed = offset;
    }

    /** Records an acknowledged commit of a member whose generation or member epoch was the same before and after the commit. */
    synchronized void recordCommit(int partition, long offset, int generation, String member) {
        recordCommit(partition, offset);
        Generation known = partitions.get(partition).generations.putIfAbsent(generation, new Generation(member, offset));
        if (known == null) {
            return;
        }
        if (!known.member.equals(member)) {
            ownershipConflicts.add("Both " + known.member + " and " + member + " own partition " + partition + " in generation " + generation);
        }
        known.lowestCommit = Math.min(known.lowestCommit, offset);
        known.highestCommit = Math.max(known.highestCommit, offset);
    }

    /** Returns the offset whose commit was acknowledged last. */
    synchronized long committedOffset(int partition) {
        return partitions.get(partition).committed;
    }

    /** Returns a description of each commit that is possible only if a partition had two owners at the same time. */
    synchronized List<String> ownershipConflicts() {
        List<String> all = new ArrayList<>(ownershipConflicts);
        for (int partition = 0; partition < partitions.size(); partition++) {
            long last = 0;
            for (Map.Entry<Integer, Generation> each : partitions.get(partition).generations.entrySet()) {
                if (each.getValue().lowestCommit < last) {
                    all.add("Generation " + each.getKey() + " commits " + each.getValue().lowestCommit + " of partition " + partition
                            + ", and one before "
                            + last);
                }
                last = Math.max(last, each.getValue().highestCommit);
            }
        }
        return all;
    }

    /**
     * Asserts that the members read each partition in order, and that every acknowledged record was read.
     *
     * @param sent the offsets of the acknowledged records; a record's partition is its number modulo the number of partitions
     * @param recordCount the number of records sent, including those that were not acknowledged
     */
    synchronized void verify(AcknowledgedOffsets sent, int recordCount) {
        assertThat(readViolations).as("reads that continue neither at the next offset nor from the committed offset").isEmpty();
        List<Integer> skipped = new ArrayList<>();
        for (int number = 0; number < recordCount; number++) {
            long offset = sent.get(number);
            if (offset >= 0 && partitions.get(number % partitions.size()).numbersByOffset.get((int) offset) != number) {
                skipped.add(number);
            }
        }
        assertThat(skipped).as("acknowledged records that no member has read").isEmpty();
    }
}
