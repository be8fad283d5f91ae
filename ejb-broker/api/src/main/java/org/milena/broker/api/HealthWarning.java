package org.milena.broker.api;

/**
 * A problem that needs an operator although the broker is ready, in a form that a program can tell apart and translate.
 *
 * @param topics the names of the topics concerned, for display; for {@link Code#TIERED_STORAGE}, the kinds of the problems; for
 *               {@link Code#PENDING_COMMITS}, the application servers
 */
public record HealthWarning(Code code, String topics) {

    /** The kinds of problems. Later releases may add more. */
    public enum Code {
        /** The topics' configs are unknown, so retention and compaction are suspended. */
        UNKNOWN_TOPIC_CONFIGS,
        /** The logs were adopted without their remote storage. Deleting the named topic ends the warning. */
        REMOTE_RECORDS_MISSING,
        /** The topics have replication factor 1 in a cluster. */
        SINGLE_REPLICA,
        /** The internal topics have not been replicated yet. */
        INTERNAL_SINGLE_REPLICA,
        /** Tiered storage has a problem on this broker. */
        TIERED_STORAGE,
        /** Application servers report database commits that are decided but not done. */
        PENDING_COMMITS
    }
}
