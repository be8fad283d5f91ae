package org.milena.broker.share;

import static org.milena.broker.share.OffsetTable.NONE;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongPredicate;
import org.milena.broker.share.WaitingRecords.Stage;

/**
 * Lets a member that holds a key's record acquire the key's next ones, its <em>followers</em>, as a JMS session does within a transaction. Not
 * thread-safe.
 *
 * <p>A <em>hold</em> begins when a member that {@linkplain Fetcher#follows follows} acquires a record with a key. It lasts until the record is
 * durably finished or its delivery fails. The key's next record is <em>offered</em> to that member, and stays blocked for all others. A failed
 * delivery also ends the holds of the key's later records, which can then only be released. So a key's records are still accepted in order.
 */
final class FollowedKeys {

    /**
     * A hold or an offer.
     *
     * @param predecessor the key's previous record; {@link OffsetTable#NONE} for its first
     * @param heldBefore  the nearest earlier record that the member has acquired. It differs from the predecessor if that was never delivered
     */
    private record Claim(String member, long predecessor, long heldBefore) {
    }

    private final UnfinishedRecords records;
    private final Map<Long, Claim> holds = new HashMap<>();
    private final Map<Long, Claim> offers = new HashMap<>();
    private final Map<String, RankedOffsets> offersByMember = new HashMap<>();

    FollowedKeys(UnfinishedRecords records) {
        this.records = records;
    }

    /** A member that follows has acquired these records. */
    void acquired(Run run) {
        KeyOrder keys = records.keys;
        for (long offset = keys.nextRecord(run.first); offset <= run.last; offset = keys.nextRecord(offset + 1)) {
            holds.put(offset, run.follows ? offers.get(offset) : new Claim(run.member, NONE, NONE));
            offer(keys.successor(offset), new Claim(run.member, offset, offset));
            withdraw(offset); // last, so that the member's offers are not dropped and built again for each record
        }
    }

    /** A record has been linked to the previous one of its key. */
    void admitted(long offset, long predecessor) {
        Claim hold = holds.isEmpty() ? null : holds.get(predecessor);
        if (hold != null) {
            offer(offset, new Claim(hold.member, predecessor, isInUse(predecessor) ? predecessor : hold.heldBefore));
        }
    }

    private boolean isInUse(long offset) {
        Run run = records.runs.at(offset);
        return run != null && run.state != RecordState.FINISHED;
    }

    /** Offers a record, or the next unfinished one of its key. Aborted and expired records are finished without a delivery. */
    private void offer(long first, Claim firstClaim) {
        long offset = first;
        Claim claim = firstClaim;
        withdraw(offset);
        while (offset != NONE && records.next(offset) != offset) {
            holds.put(offset, claim);
            claim = new Claim(claim.member, offset, claim.heldBefore);
            offset = records.keys.successor(offset);
            withdraw(offset);
        }
        if (offset != NONE) {
            offers.put(offset, claim);
            records.waiting.membersWithNews.add(claim.member);
            offersByMember.computeIfAbsent(claim.member, member -> new RankedOffsets()).add(offset, records.waiting.priorities.of(offset));
        }
    }

    /** Ends the offer of a record, if it has one. */
    void withdraw(long offset) {
        Claim offer = offers.isEmpty() ? null : offers.remove(offset);
        if (offer != null) {
            RankedOffsets ofMember = offersByMember.get(offer.member);
            ofMember.remove(offset, offset);
            if (ofMember.size() == 0) {
                offersByMember.remove(offer.member);
            }
        }
    }

    boolean hasOffers(Fetcher fetcher) {
        return fetcher.follows() && hasOffers(fetcher.member());
    }

    boolean hasOffers(String member) {
        return offersByMember.containsKey(member);
    }

    /** Moves the offers past records that have been finished since. */
    void skipFinished() {
        if (records.takeSkipped() && !offers.isEmpty()) {
            Map.copyOf(offers).forEach((offset, claim) -> {
                if (records.next(offset) != offset) {
                    offer(offset, claim);
                }
            });
        }
    }

    /** The first record of a priority from an offset on that the member may acquire as a follower, or {@link OffsetTable#NONE}. */
    long next(Fetcher fetcher, int priority, long from) {
        RankedOffsets offered = fetcher.follows() ? offersByMember.get(fetcher.member()) : null;
        long offset = offered == null ? NONE : offered.next(priority, from);
        while (offset != NONE && !isWanted(fetcher, offset)) {
            offset = offered.next(priority, offset + 1);
        }
        return offset;
    }

    private boolean isWanted(Fetcher fetcher, long offset) {
        WaitingRecords.Entry entry = records.waiting.get(offset);
        return entry != null && entry.stage() == Stage.BLOCKED && WaitingRecords.isDue(entry.dueMs(), records.wallMs())
                && !fetcher.unfollowedKeys().contains(records.keys.hash(offset));
    }

    /**
     * Whether a follower may be accepted: no earlier record of its key has failed, and none is left behind.
     *
     * @param isAcceptedToo tests whether the same request accepts an offset
     */
    boolean mayAccept(long offset, LongPredicate isAcceptedToo) {
        Claim hold = holds.get(offset);
        if (hold == null) {
            return false;
        }
        Run before = hold.heldBefore == NONE ? null : records.runs.at(hold.heldBefore);
        return before == null || before.state != RecordState.ACQUIRED || isAcceptedToo.test(hold.heldBefore);
    }

    /** The deliveries of these records have failed, or will have if their transaction aborts. */
    void failed(Run run) {
        for (long offset = run.first; offset <= run.last && !holds.isEmpty(); offset++) {
            Claim hold = endHolds(offset);
            if (hold != null && holds.containsKey(hold.predecessor)) {
                offer(offset, hold);
            }
        }
    }

    /** Ends the holds of a record and its successors. Returns the first, or null if the record had none. */
    private Claim endHolds(long first) {
        Claim hold = holds.remove(first);
        if (hold != null) {
            long offset = records.keys.successor(first);
            while (offset != NONE && holds.remove(offset) != null) {
                offset = records.keys.successor(offset);
            }
            withdraw(offset);
        }
        return hold;
    }

    /** The member no longer knows what it holds. */
    void forget(String member) {
        holds.entrySet().stream().filter(hold -> hold.getValue().member.equals(member)).map(Map.Entry::getKey).toList().forEach(this::endHolds);
    }

    /** The record is durably finished, and so are the earlier ones of its key. */
    void removed(long offset) {
        if (!holds.isEmpty()) {
            holds.remove(offset);
        }
        withdraw(offset);
    }
}
