package org.milena.broker.api.operation;

import java.util.Objects;

/**
 * Selects and sorts a page of the group overview. Ties are sorted by name.
 *
 * @param part the search text and the page range
 * @param state Kafka's name of the group state to filter by; "" for all states
 * @param descending whether to sort in descending order
 * @param kind the kind of groups to list
 */
public record GroupQuery(ListQuery part, String state, Order order, boolean descending, Kind kind) {

    /** Consumer groups of either protocol, share groups, or both. */
    public enum Kind { ALL, CONSUMER, SHARE }

    /** The sort keys for groups. */
    public enum Order { NAME, STATE, MEMBERS, TOPICS, LAG }

    public GroupQuery {
        Objects.requireNonNull(part, "part");
        Objects.requireNonNull(state, "state");
        Objects.requireNonNull(order, "order");
        Objects.requireNonNull(kind, "kind");
    }

    /** Selects groups of all kinds. */
    public GroupQuery(ListQuery part, String state, Order order, boolean descending) {
        this(part, state, order, descending, Kind.ALL);
    }
}
