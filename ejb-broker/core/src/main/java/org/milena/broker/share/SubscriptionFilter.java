package org.milena.broker.share;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.kafka.common.header.Header;
import org.milena.protocol.jms.JmsHeaders;
import org.milena.protocol.jms.SubscriptionDefinition;
import org.milena.protocol.jms.SubscriptionId;
import org.milena.protocol.selector.InvalidSelectorException;
import org.milena.protocol.selector.Selector;
import org.milena.protocol.selector.SelectorInput;
import org.milena.protocol.selector.SelectorLimitException;

/**
 * Tells which records do not exist for a JMS subscription, so that the leader finishes them before their keys, times and priorities count. A record
 * that it cannot decide stays, and the consumer, which applies the same rules, makes it a dead letter. Immutable.
 */
final class SubscriptionFilter {

    /** For any other share group. */
    static final SubscriptionFilter NONE = new SubscriptionFilter(null, null, null);

    private final byte[] groupId;
    private final Selector selector;
    private final byte[] localToken;

    private SubscriptionFilter(byte[] groupId, Selector selector, byte[] localToken) {
        this.groupId = groupId;
        this.selector = selector;
        this.localToken = localToken;
    }

    /** @param definition null if the group's configs have none */
    static SubscriptionFilter of(String groupId, SubscriptionDefinition definition) {
        SubscriptionId id = SubscriptionId.ofGroup(groupId);
        if (id == null || definition == null) {
            return NONE;
        }
        boolean omitsLocal = definition.noLocal() && id.clientId() != null;
        return new SubscriptionFilter(groupId.getBytes(StandardCharsets.UTF_8), parse(definition.selector()),
                omitsLocal ? SubscriptionId.connectionToken(id.clientId()).getBytes(StandardCharsets.UTF_8) : null);
    }

    /** Only an operator can have stored an invalid one. The next subscriber replaces the subscription then. */
    private static Selector parse(String selector) {
        try {
            return selector == null ? null : Selector.parse(selector);
        } catch (InvalidSelectorException e) {
            return null;
        }
    }

    boolean needsHeaders() {
        return selector != null || localToken != null;
    }

    /** @param input null if the headers were not read, or are too large */
    boolean excludes(BatchRecords record, SelectorInput input) {
        if (groupId != null && record.onlyGroup() != null) {
            return !Arrays.equals(groupId, record.onlyGroup());
        }
        try {
            return input != null && (isLocal(input) || selector != null && !selector.matches(input));
        } catch (SelectorLimitException e) {
            return false;
        }
    }

    private boolean isLocal(SelectorInput record) {
        return localToken != null && Arrays.stream(record.headers()).filter(header -> header.key().equals(JmsHeaders.CONNECTION))
                .reduce((earlier, later) -> later).map(Header::value).filter(token -> Arrays.equals(token, localToken)).isPresent();
    }
}
