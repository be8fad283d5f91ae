package org.milena.broker.share;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * A member's acknowledgement of consecutive offsets.
 *
 * @param lastOffset inclusive
 * @param backoffMs  for a release, how long the records stay unavailable
 */
public record Acknowledgement(long firstOffset, long lastOffset, Type type, int backoffMs) {

    public Acknowledgement(long firstOffset, long lastOffset, Type type) {
        this(firstOffset, lastOffset, type, 0);
    }

    /** @param ranges ascending and disjoint */
    static boolean includes(List<Acknowledgement> ranges, long offset) {
        int found = Collections.binarySearch(ranges, new Acknowledgement(offset, offset, null), Comparator.comparingLong(each -> each.lastOffset));
        int index = found < 0 ? -found - 1 : found;
        return index < ranges.size() && ranges.get(index).firstOffset <= offset;
    }

    /** Kafka's acknowledge types, whose ordinal is the id on the wire, and then the {@link org.milena.protocol.PrivateAcknowledgeTypes}. */
    public enum Type {
        GAP, ACCEPT, RELEASE, REJECT, RENEW, RELEASE_UNCOUNTED, RENEW_FOR_DEAD_LETTER, EXPIRE;

        public boolean renews() {
            return this == RENEW || this == RENEW_FOR_DEAD_LETTER;
        }

        boolean releases() {
            return this == RELEASE || this == RELEASE_UNCOUNTED;
        }
    }
}
