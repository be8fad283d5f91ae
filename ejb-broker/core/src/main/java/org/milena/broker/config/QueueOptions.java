package org.milena.broker.config;

import static org.milena.common.config.ConfigKey.Unit.BYTES;
import static org.milena.common.config.ConfigKey.Unit.COUNT;
import static org.milena.common.config.ConfigKey.Unit.MILLISECONDS;

import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.milena.broker.cluster.Feature;
import org.milena.broker.group.GroupConfig;
import org.milena.common.config.ConfigKey.Scope;
import org.milena.common.config.ConfigKeys;
import org.milena.protocol.DeliveryTime;
import org.milena.protocol.jms.JmsHeaders;
import org.milena.protocol.jms.SubscriptionDefinition;

/**
 * The configs of a share group that Kafka does not have. With them, records wait at the partition's leader without a lock.
 *
 * @param delayed       whether the header {@value DeliveryTime#HEADER} applies
 * @param ordered       whether a record waits until the earlier ones of its key are finished
 * @param passing       whether records are delivered past undecided transactions; false unless the group is {@code read_committed}
 * @param prioritized   whether a higher priority overtakes
 * @param backoffMs     the pause after the first failed delivery; 0 for none
 * @param maxWaiting    the number of a partition's records that may wait without a lock
 * @param passesDelayed whether a record holds up its key only from its delivery time on
 * @param subscription  what the group receives if it is a JMS subscription; otherwise null
 */
public record QueueOptions(boolean delayed, boolean ordered, boolean passing, boolean prioritized, long backoffMs, long maxBackoffMs,
                           int maxWaiting, boolean passesDelayed, SubscriptionDefinition subscription) {

    public static final String PREFIX = "milena.share.";
    public static final String DELAYED_DELIVERY = PREFIX + "delayed.delivery.enable";
    public static final String KEY_ORDER = PREFIX + "key.order.enable";
    public static final String PASS_DELAYED = PREFIX + "key.order.pass.delayed.enable";
    public static final String PASS_OPEN_TRANSACTIONS = PREFIX + "pass.open.transactions.enable";
    public static final String PRIORITY = PREFIX + "priority.enable";
    public static final String BACKOFF_MS = PREFIX + "redelivery.backoff.ms";
    public static final String MAX_BACKOFF_MS = PREFIX + "redelivery.backoff.max.ms";
    public static final String MAX_WAITING_RECORDS = PREFIX + "max.waiting.records";
    /** Read by the group's coordinator, so it is not among the leader's options. */
    public static final String ALL_PARTITIONS = GroupConfig.Share.ALL_PARTITIONS;
    /** A broker key. */
    public static final String MAX_WAITING_BYTES = PREFIX + "waiting.max.bytes";

    /** @param values returns the parsed value of a group key */
    static QueueOptions of(Function<String, Object> values, boolean readCommitted, SubscriptionDefinition subscription) {
        return new QueueOptions((Boolean) values.apply(DELAYED_DELIVERY), (Boolean) values.apply(KEY_ORDER),
                readCommitted && (Boolean) values.apply(PASS_OPEN_TRANSACTIONS), (Boolean) values.apply(PRIORITY),
                (Integer) values.apply(BACKOFF_MS), (Integer) values.apply(MAX_BACKOFF_MS), (Integer) values.apply(MAX_WAITING_RECORDS),
                (Boolean) values.apply(DELAYED_DELIVERY) && (Boolean) values.apply(PASS_DELAYED), subscription);
    }

    /** @param overrides a group's own configs; null if it has none */
    public static boolean isDelayed(Map<String, String> overrides) {
        return overrides != null && Boolean.parseBoolean(overrides.getOrDefault(DELAYED_DELIVERY, "").trim());
    }

    /** Whether the leader must read each record before it can deliver it. */
    public boolean readsRecords() {
        return delayed || ordered || passing || prioritized;
    }

    /** Whether both admit records in the same way. */
    public boolean admitsLike(QueueOptions other) {
        return delayed == other.delayed && ordered == other.ordered && passing == other.passing && prioritized == other.prioritized
                && passesDelayed == other.passesDelayed && Objects.equals(subscription, other.subscription);
    }

    /** The pause after so many failed deliveries. The maximum limits the doubling, and does not shorten the first pause. */
    public long backoffAfter(int deliveries) {
        int doublings = Math.max(0, Math.min(deliveries - 1, Integer.SIZE - 1));
        return Math.max(backoffMs, Math.min(maxBackoffMs, backoffMs << doublings));
    }

    static void defineBrokerKeys(ConfigKeys keys) {
        keys.key(MAX_WAITING_BYTES, Type.LONG, "268435456", Scope.BROKER).atLeast(0).in(BYTES).clusterWide().sinceLevel(Feature.QUEUE_OPTIONS.level())
                .add("The heap in which this broker indexes the records that share groups have passed over. While it is used up, only 10,000 "
                        + "records of each partition and group can wait without a lock.");
    }

    static void defineGroupKeys(ConfigKeys keys) {
        keys.key(DELAYED_DELIVERY, Type.BOOLEAN, "false", Scope.GROUP).sinceLevel(Feature.QUEUE_OPTIONS.level())
                .add("Whether a share group delivers a record only from the time in its header " + DeliveryTime.HEADER + " on.");
        keys.key(KEY_ORDER, Type.BOOLEAN, "false", Scope.GROUP).sinceLevel(Feature.QUEUE_OPTIONS.level())
                .add("Whether a share group delivers a record only when all earlier records with its key in its partition are finished.");
        keys.key(PASS_DELAYED, Type.BOOLEAN, "false", Scope.GROUP).sinceLevel(Feature.PASSING_DELAYED_RECORDS.level())
                .add("Whether the later records of a key pass one whose delivery time has not come, which then takes its turn behind them. It is set "
                        + "for a new JMS queue.");
        keys.key(PASS_OPEN_TRANSACTIONS, Type.BOOLEAN, "false", Scope.GROUP).sinceLevel(Feature.QUEUE_OPTIONS.level())
                .add("Whether a read_committed share group delivers the records behind an open transaction, after about a second. The records of "
                        + "the transaction wait without a lock until it ends.");
        keys.key(PRIORITY, Type.BOOLEAN, "false", Scope.GROUP).sinceLevel(Feature.PRIORITY_AND_EXPIRY.level())
                .add("Whether a share group delivers the waiting records of a partition by their header " + JmsHeaders.PRIORITY + ", from 9 down to "
                        + "0. A record without it has priority 4. It is set for a new JMS queue.");
        keys.key(ALL_PARTITIONS, Type.BOOLEAN, "false", Scope.GROUP).sinceLevel(Feature.QUEUE_OPTIONS.level())
                .add("Whether every member of a share group is assigned all partitions of its topics. Members with selectors need that, because "
                        + "a record could otherwise be in a partition that no matching member has.");
        keys.key(BACKOFF_MS, Type.INT, "0", Scope.GROUP).atLeast(0).in(MILLISECONDS).sinceLevel(Feature.QUEUE_OPTIONS.level())
                .add("How long a record of a share group waits after a release, a lock timeout or a rollback. It doubles with each delivery.");
        keys.key(MAX_BACKOFF_MS, Type.INT, "3600000", Scope.GROUP).atLeast(0).in(MILLISECONDS).sinceLevel(Feature.QUEUE_OPTIONS.level())
                .add("The pause up to which " + BACKOFF_MS + " doubles.");
        keys.key(MAX_WAITING_RECORDS, Type.INT, "2000000", Scope.GROUP).between(0, 10_000_000).in(COUNT).sinceLevel(Feature.QUEUE_OPTIONS.level())
                .add("How many records of one partition may wait without a lock: for their time, their key, the end of their transaction, or a "
                        + "member whose selector matches. Further ones take locks, and the partition delivers no new records when those are "
                        + "used up.");
    }
}
