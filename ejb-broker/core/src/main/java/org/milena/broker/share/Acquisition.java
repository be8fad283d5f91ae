package org.milena.broker.share;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.milena.protocol.PrivateAcknowledgeTypes;

/** The records that one fetch acquires in one share-partition, and its limits. Used by one thread at a time. */
public final class Acquisition {

    private final Fetcher fetcher;
    private final int maxRecords;
    private final boolean exact;
    private final List<AcquiredRecords> ranges = new ArrayList<>(2);
    private int count;
    private boolean lastFollows;
    private boolean stopped;
    /** That of all acquired records, because members process a response in the order of its offsets. */
    private int priority;
    private boolean skipsBusyKeys;
    private boolean isOnTrial;
    private boolean takesExpired;
    /** The earlier deliveries of each record if this is a portion of late redeliveries, and otherwise 0. */
    private int portionDeliveryCount;
    private long portionSize = Integer.MAX_VALUE;

    /** @param exact whether {@code maxRecords} applies even inside a batch (KIP-1206); otherwise it is rounded up to a whole batch */
    public Acquisition(Fetcher fetcher, int maxRecords, boolean exact) {
        this.fetcher = fetcher;
        this.maxRecords = maxRecords;
        this.exact = exact;
    }

    /** For a read that admits records and shows them to the fetcher's selector, but acquires none. */
    static Acquisition lookingAhead(Fetcher fetcher) {
        return new Acquisition(fetcher, 0, true);
    }

    /** For a read that finds out whether a fetch would get a record. It gives that back before another fetch can miss it. */
    static Acquisition onTrial(Fetcher fetcher) {
        Acquisition acquisition = new Acquisition(fetcher, 1, true);
        acquisition.isOnTrial = true;
        return acquisition;
    }

    boolean isOnTrial() {
        return isOnTrial;
    }

    boolean looksAhead() {
        return maxRecords == 0;
    }

    /** Ascending and disjoint. */
    public List<AcquiredRecords> ranges() {
        return ranges;
    }

    /** The number of acquired offsets. */
    public int count() {
        return count;
    }

    /** See {@link PrivateAcknowledgeTypes#TAKES_EXPIRED_TAG}. */
    public boolean takesExpired() {
        return takesExpired;
    }

    void setTakesExpired(boolean takes) {
        takesExpired = takes;
    }

    int maxRecords() {
        return maxRecords;
    }

    Fetcher fetcher() {
        return fetcher;
    }

    String member() {
        return fetcher.member();
    }

    int priority() {
        return priority;
    }

    void setPriority(int priority) {
        this.priority = priority;
    }

    /** Whether it is the turn of the keys behind a busy one, so that lower offsets are left out. */
    boolean skipsBusyKeys() {
        return skipsBusyKeys;
    }

    void skipBusyKeys() {
        skipsBusyKeys = true;
    }

    /** There must be one. */
    long lastOffset() {
        return ranges.get(ranges.size() - 1).lastOffset();
    }

    boolean isExact() {
        return exact;
    }

    /** How many more offsets of the current batch may be acquired. */
    long room() {
        return stopped ? 0 : (exact ? Math.min(maxRecords, portionSize) : portionSize) - count;
    }

    /** Whether no further batch is wanted. */
    boolean isComplete() {
        return stopped || count >= Math.min(maxRecords, portionSize) && !looksAhead();
    }

    int portionDeliveryCount() {
        return portionDeliveryCount;
    }

    void limitToPortion(int deliveryCount, long size) {
        portionDeliveryCount = deliveryCount;
        portionSize = size;
    }

    void stop() {
        stopped = true;
    }

    void add(long first, long last, int deliveryCount, boolean follows) {
        count += (int) (last - first + 1);
        AcquiredRecords previous = ranges.isEmpty() ? null : ranges.get(ranges.size() - 1);
        if (previous != null && previous.lastOffset() + 1 == first && previous.deliveryCount() == deliveryCount && lastFollows == follows) {
            previous.setLastOffset(last);
            return;
        }
        AcquiredRecords range = new AcquiredRecords().setFirstOffset(first).setLastOffset(last).setDeliveryCount((short) deliveryCount);
        if (follows) {
            range.unknownTaggedFields().add(new RawTaggedField(PrivateAcknowledgeTypes.FOLLOWER_TAG, new byte[0]));
        }
        ranges.add(range);
        lastFollows = follows;
    }
}
