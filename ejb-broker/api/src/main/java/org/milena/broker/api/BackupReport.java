package org.milena.broker.api;

import java.time.Instant;
import java.util.List;

/**
 * The cluster's recovery points, as the metadata of one broker describes them.
 *
 * @param newest       the newest complete point; null if there is none
 * @param ageMs        of the newest point. Before the first one, it is the time since this broker started
 * @param oldest       the earliest time to which the cluster can be restored; null if it is not known yet
 * @param problem      why the last attempt gave no complete point, in English; empty if it gave one. It may name any topic
 * @param standbys     sorted by node id
 * @param restoredFrom null if the cluster was never restored
 * @param verification null if the cluster does not read its points back
 * @param heldTopics   those whose retention and compaction wait for an operator since a restore, sorted
 */
public record BackupReport(State state, Schedule schedule, Point newest, long ageMs, Instant oldest, String problem, List<Standby> standbys,
                           Origin restoredFrom, Verification verification, List<String> heldTopics) {

    public static final BackupReport OFF = withoutPoints(State.OFF, null);

    /** Later releases may add more. */
    public enum State {
        /** {@code milena.backup.interval.ms} is 0. */
        OFF,
        /** The cluster was restored as a rehearsal, and writes nothing to the bucket. */
        REHEARSAL,
        /** The first point is not complete, and not overdue either. */
        STARTING,
        /** The newest point is recent. */
        CURRENT,
        /** No point was completed for three intervals, and for at least five minutes. */
        STALE,
        /** Another site has been promoted, so this cluster refuses writes. */
        FENCED
    }

    /** How often points are written, and how long they are kept. */
    public record Schedule(long intervalMs, long retentionMs) {
    }

    /**
     * A complete recovery point.
     *
     * @param topics including internal ones
     * @param bytes  about what a restore downloads, without the segments of tiered storage
     */
    public record Point(String id, Instant time, int topics, int partitions, long bytes) {
    }

    /**
     * A node of a standby site.
     *
     * @param time    of the point that it has last reported; null if it has none yet
     * @param lagMs   how much older that point is than the newest
     * @param lagging whether the lag needs an operator
     */
    public record Standby(int node, Instant time, long lagMs, boolean lagging) {
    }

    /** The point from which the cluster was restored. */
    public record Origin(String id, Instant time) {
    }

    /**
     * What the cluster has found by reading its points back.
     *
     * @param point   the time of the newest point that was proved restorable; null if there is none yet
     * @param ageMs   of that point. Before the first one, it is the time since this broker started
     * @param overdue whether that age needs an operator
     * @param damage  what the last check has found, in English; empty if its point was intact. It may name any topic
     */
    public record Verification(Instant point, long ageMs, boolean overdue, String damage) {
    }

    public BackupReport {
        standbys = List.copyOf(standbys);
        heldTopics = List.copyOf(heldTopics);
    }

    /** Creates a report without a verification and without held topics. */
    public BackupReport(State state, Schedule schedule, Point newest, long ageMs, Instant oldest, String problem, List<Standby> standbys,
                        Origin restoredFrom) {
        this(state, schedule, newest, ageMs, oldest, problem, standbys, restoredFrom, null, List.of());
    }

    /** The report of a cluster that takes no points. */
    public static BackupReport withoutPoints(State state, Origin restoredFrom) {
        return new BackupReport(state, new Schedule(0, 0), null, 0, null, "", List.of(), restoredFrom);
    }

    public boolean isEnabled() {
        return state != State.OFF && state != State.REHEARSAL;
    }

    /** What the last verification has found; empty if it found nothing, or if there is none. */
    public String damage() {
        return verification == null ? "" : verification.damage;
    }

    /** For a user who may not see all topics. */
    public BackupReport withoutProblem() {
        Verification withoutDamage = verification == null ? null
                : new Verification(verification.point, verification.ageMs, verification.overdue, "");
        return new BackupReport(state, schedule, newest, ageMs, oldest, "", standbys, restoredFrom, withoutDamage, heldTopics);
    }

    /** Returns a copy with other {@link #heldTopics}. */
    public BackupReport withHeldTopics(List<String> topics) {
        return new BackupReport(state, schedule, newest, ageMs, oldest, problem, standbys, restoredFrom, verification, topics);
    }
}
