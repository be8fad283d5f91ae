package org.milena.broker.api.operation;

import java.util.Objects;

/**
 * Selects and sorts a page of the topic overview. Ties are sorted by name.
 *
 * @param part the search text and the page range
 * @param descending whether to sort in descending order
 * @param internal whether to include internal topics
 * @param unhealthy whether to list only topics with an offline or under-replicated partition
 * @param owner whose topics to list
 */
public record TopicQuery(ListQuery part, Order order, boolean descending, boolean internal, boolean unhealthy, Owner owner) {

    /** Tells Milena's own topics from all others, as {@link NameOwner} does. */
    public enum Owner { ANY, APPLICATIONS, MILENA }

    /** The sort keys for topics. */
    public enum Order { NAME, PARTITIONS, BYTES, RECORD_RATE, BYTE_RATE, RETENTION, LAG, MESSAGES, REPLICATION_FACTOR, UNDER_REPLICATED }

    public TopicQuery {
        Objects.requireNonNull(part, "part");
        Objects.requireNonNull(order, "order");
        Objects.requireNonNull(owner, "owner");
    }

    /** Selects topics regardless of their owner. */
    public TopicQuery(ListQuery part, Order order, boolean descending, boolean internal, boolean unhealthy) {
        this(part, order, descending, internal, unhealthy, Owner.ANY);
    }

    /** Selects topics regardless of their health. */
    public TopicQuery(ListQuery part, Order order, boolean descending, boolean internal) {
        this(part, order, descending, internal, false);
    }
}
