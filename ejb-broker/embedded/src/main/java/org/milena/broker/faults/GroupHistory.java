package org.milena.broker.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the members of a group have read and committed, of topics without transactions, and what of it can't be right. Thread-safe. */
final class GroupHistory {

    /** Commits of one generation, or member epoch. */
    private static final class Generation {
        private final String member;
        private long first;
        private long last;

        private Generation(String member, long offset) {
            this.member = member;
            this.first = offset;
            this.last = offset;
        }
    }

    private static final class Partition {
        /** The record's number by its offset. */
        private final Acknowledged read = new Acknowledged();
        private final Map<Integer, Generation> generations = new TreeMap<>();
        /** The offset whose commit was acknowledged last. */
        private long committed;
    }

    private final List<Partition> partitions = new ArrayList<>();
    private final List<String> contended = new ArrayList<>();
    private final List<String> wrong = new ArrayList<>();

    GroupHistory(int count) {
        for (int i = 0; i < count; i++) {
            partitions.add(new Partition());
        }
    }

    /** A member's reading of one partition, from when it was given to it until it is taken away. */
    final class Session {
        private final int partition;
        private final String member;
        /** What it may begin with at the earliest, then what has to come next. */
        private long next;
        private boolean begun;

        private Session(int partition, String member) {
            this.partition = partition;
            this.member = member;
            this.next = partitions.get(partition).committed;
        }

        void read(long offset, int number) {
            synchronized (GroupHistory.this) {
                if (!begun && offset < next) {
                    wrong.add(member + " begins partition " + partition + " at " + offset + ", and " + next + " had been committed");
                } else if (begun && offset != next) {
                    wrong.add(member + " reads " + offset + " of partition " + partition + " where " + next + " is next");
                }
                begun = true;
                next = offset + 1;
                partitions.get(partition).read.put((int) offset, number);
            }
        }
    }

    synchronized Session begin(int partition, String member) {
        return new Session(partition, member);
    }

    /** The commit was acknowledged. */
    synchronized void committed(int partition, long offset) {
        partitions.get(partition).committed = offset;
    }

    /** Likewise, and the member was in this generation, or had this epoch, from before the commit until after it. */
    synchronized void committed(int partition, long offset, int generation, String member) {
        committed(partition, offset);
        Generation known = partitions.get(partition).generations.putIfAbsent(generation, new Generation(member, offset));
        if (known == null) {
            return;
        }
        if (!known.member.equals(member)) {
            contended.add("Both " + known.member + " and " + member + " own partition " + partition + " in generation " + generation);
        }
        known.first = Math.min(known.first, offset);
        known.last = Math.max(known.last, offset);
    }

    synchronized long committed(int partition) {
        return partitions.get(partition).committed;
    }

    /** Commits that only two owners at a time explain. */
    synchronized List<String> contended() {
        List<String> all = new ArrayList<>(contended);
        for (int partition = 0; partition < partitions.size(); partition++) {
            long last = 0;
            for (Map.Entry<Integer, Generation> each : partitions.get(partition).generations.entrySet()) {
                if (each.getValue().first < last) {
                    all.add("Generation " + each.getKey() + " commits " + each.getValue().first + " of partition " + partition + ", and one before "
                            + last);
                }
                last = Math.max(last, each.getValue().last);
            }
        }
        return all;
    }

    /** @param sent the offsets of the records that were acknowledged; the partition of each is what its number leaves when divided by their count */
    synchronized void verify(Acknowledged sent, int numbers) {
        assertThat(wrong).as("reading goes on where it was, or from the committed offset").isEmpty();
        List<Integer> skipped = new ArrayList<>();
        for (int number = 0; number < numbers; number++) {
            long offset = sent.get(number);
            if (offset >= 0 && partitions.get(number % partitions.size()).read.get((int) offset) != number) {
                skipped.add(number);
            }
        }
        assertThat(skipped).as("acknowledged records that no member has read").isEmpty();
    }
}
