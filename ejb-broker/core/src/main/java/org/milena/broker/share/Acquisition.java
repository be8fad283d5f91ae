package org.milena.broker.share;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.milena.protocol.selector.Selector;

/** The records that one fetch acquires in one share-partition, and its limits. Used by one thread at a time. */
public final class Acquisition {

    private final String member;
    private final Selector selector;
    private final int maxRecords;
    private final boolean exact;
    private final List<AcquiredRecords> ranges = new ArrayList<>(2);
    private int count;
    private boolean stopped;

    /**
     * @param selector null for none
     * @param exact    whether {@code maxRecords} applies even inside a batch (KIP-1206); otherwise it is rounded up to a whole batch
     */
    public Acquisition(String member, Selector selector, int maxRecords, boolean exact) {
        this.member = member;
        this.selector = selector;
        this.maxRecords = maxRecords;
        this.exact = exact;
    }

    /** Ascending and disjoint. */
    public List<AcquiredRecords> ranges() {
        return ranges;
    }

    /** The number of acquired offsets. */
    public int count() {
        return count;
    }

    int maxRecords() {
        return maxRecords;
    }

    String member() {
        return member;
    }

    Selector selector() {
        return selector;
    }

    boolean isExact() {
        return exact;
    }

    /** How many more offsets of the current batch may be acquired. */
    long room() {
        return stopped ? 0 : exact ? maxRecords - count : Integer.MAX_VALUE;
    }

    /** Whether no further batch is wanted. */
    boolean isComplete() {
        return stopped || count >= maxRecords;
    }

    void stop() {
        stopped = true;
    }

    void add(long first, long last, int deliveryCount) {
        count += (int) (last - first + 1);
        AcquiredRecords previous = ranges.isEmpty() ? null : ranges.get(ranges.size() - 1);
        if (previous != null && previous.lastOffset() + 1 == first && previous.deliveryCount() == deliveryCount) {
            previous.setLastOffset(last);
        } else {
            ranges.add(new AcquiredRecords().setFirstOffset(first).setLastOffset(last).setDeliveryCount((short) deliveryCount));
        }
    }
}
