package org.milena.broker.api.cluster;

/**
 * A condition on one broker that needs an operator. Each {@link Kind} says which components it uses. The others are "" or 0.
 *
 * @param subject what the problem concerns, besides its group and topic
 * @param detail  a cause in English
 */
public record BrokerProblem(Kind kind, String group, String topic, String subject, long amount, long limit, String detail) {

    /** The conditions. Later releases may add more. */
    public enum Kind {
        /** The readiness or liveness check {@code subject} fails. A caller with name limits gets no {@code detail}. */
        CHECK_FAILED,
        /** The broker's heartbeats fail because of {@code detail}. */
        METADATA_DATABASE_UNAVAILABLE,
        /** The broker has held {@code amount} unclean leader elections, the latest within a day. */
        UNCLEAN_ELECTIONS,
        /** The log directory {@code subject} has failed because of {@code detail}. */
        LOG_DIRECTORY_OFFLINE,
        /** The log directory {@code subject} refuses producers. It has {@code amount} bytes free, and must keep {@code limit}. */
        DISK_FULL,
        /** As {@link #DISK_FULL}, while producers can still write. */
        DISK_LOW,
        /** At the rate of the last hour, the log directory {@code subject} is full in {@code amount} milliseconds. */
        DISK_FILLING,
        /** The process has {@code amount} of {@code limit} file descriptors open. */
        FILE_DESCRIPTORS_LOW,
        /** As {@link #FILE_DESCRIPTORS_LOW}, and the broker refuses connections to keep the rest for its logs. */
        CONNECTIONS_REFUSED,
        /** Garbage collection has taken {@code amount} percent of the last minutes. */
        GARBAGE_COLLECTION,
        /** Without the metadata database, the topic's {@code amount} partitions {@code subject} cannot take writes because of {@code detail}. */
        PARTITIONS_UNWRITABLE,
        /** The configs of the topic are unknown, so retention and compaction are suspended. */
        UNKNOWN_TOPIC_CONFIGS,
        /** The logs were adopted without their remote storage. Deleting the topic ends the warning. */
        REMOTE_RECORDS_MISSING,
        /** The internal topic has not been replicated yet. */
        INTERNAL_SINGLE_REPLICA,
        /** The bucket has records of the partition {@code subject}, whose topic is not tiered. */
        UNTIERED_HISTORY,
        /** The topic has {@code amount} segments to upload, and none was uploaded for half an hour. */
        UPLOADS_STALLED,
        /** Produce or fetch requests for the topic keep failing, {@code amount} of them so far. */
        REQUESTS_FAILING,
        /** The partition {@code subject} has a transaction that is open beyond the maximum timeout. */
        HANGING_TRANSACTION,
        /** The group's listener method {@code subject} is in the state {@code detail}: STUCK or OUTAGE. */
        LISTENER_BLOCKED,
        /** The group's members have consumed a partition of the topic for five minutes without a committed offset. It may be empty. */
        NO_COMMITTED_OFFSET,
        /** In the partition {@code subject}, {@code amount} records of the share group have no valid delivery time. */
        INVALID_DELIVERY_TIME,
        /** In the partition {@code subject}, more than {@code limit} records of the share group wait. */
        WAITING_LIMIT,
        /** In the partition {@code subject}, a selector of the share group has exceeded its limits within 15 minutes. */
        SELECTOR_FAILING,
        /** In the partition {@code subject}, the share group has been waiting for its dead-letter topic for a minute. */
        DEAD_LETTERS_BLOCKED,
        /** The share group has skipped {@code amount} deleted offsets of the topic, the latest within a day. */
        SHARE_RECORDS_SKIPPED,
        /** The log of the partition {@code subject} is damaged at the offsets {@code detail}, which is empty if they are not known. */
        LOG_DAMAGED,
        /** The broker's clock differs from the metadata database's by {@code amount} milliseconds. */
        CLOCK_DIFFERS,
        /** The scrub has not read all of the log directory {@code subject} for {@code amount} milliseconds, which exceeds its interval. */
        SCRUB_OVERDUE,
        /** The metadata database of a cluster has no synchronous standby. */
        NO_SYNCHRONOUS_STANDBY,
        /** A broker of a later release has reported the kind {@code subject}. */
        OTHER
    }

    /** A problem of the whole broker. */
    public static BrokerProblem of(Kind kind) {
        return new BrokerProblem(kind, "", "", "", 0, 0, "");
    }

    public BrokerProblem withGroup(String name) {
        return new BrokerProblem(kind, name, topic, subject, amount, limit, detail);
    }

    public BrokerProblem withTopic(String name) {
        return new BrokerProblem(kind, group, name, subject, amount, limit, detail);
    }

    public BrokerProblem withSubject(String name) {
        return new BrokerProblem(kind, group, topic, name, amount, limit, detail);
    }

    public BrokerProblem withAmount(long number) {
        return new BrokerProblem(kind, group, topic, subject, number, limit, detail);
    }

    public BrokerProblem withLimit(long number) {
        return new BrokerProblem(kind, group, topic, subject, amount, number, detail);
    }

    public BrokerProblem withDetail(String text) {
        return new BrokerProblem(kind, group, topic, subject, amount, limit, text);
    }
}
