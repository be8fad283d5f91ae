package org.milena.broker.share;

import java.util.List;
import java.util.Set;
import org.milena.protocol.selector.Selector;

/**
 * The member behind a fetch, and which records it takes.
 *
 * @param selector       null for none
 * @param unfollowedKeys null unless the member {@link #follows}; else the hashes of the keys that it does not want to follow now
 * @param awaited        it takes nothing from a partition in which one of these is pending
 */
public record Fetcher(String member, Selector selector, Set<Long> unfollowedKeys, List<AwaitedOutcome> awaited) {

    public Fetcher(String member, Selector selector, Set<Long> unfollowedKeys) {
        this(member, selector, unfollowedKeys, List.of());
    }

    /** Whether the member takes a key's next record while it still holds the earlier ones. See {@link FollowedKeys}. */
    public boolean follows() {
        return unfollowedKeys != null;
    }
}
