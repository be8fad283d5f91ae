package org.milena.broker.remote;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.metadata.BucketOwner;
import org.milena.broker.metadata.Restore;
import org.milena.broker.objects.ObjectMissingException;
import org.milena.broker.objects.ObjectStoreException;

/**
 * Whether this broker may change the bucket. The controller {@linkplain OwnershipRenewal renews} the cluster's ownership periodically. A broker
 * confirms each renewal that it sees in the metadata by reading the owner object itself, which also shows that it has the same bucket as the
 * controller. What the metadata says at the start confirms nothing, because it may come from a backup. Thread-safe; nothing blocks.
 */
final class BucketOwnership {

    /** A confirmation allows deletions for this many task intervals, and the slack. */
    private static final int VALID_INTERVALS = 4;
    private static final long SLACK_MS = 2_000;
    /** The controller of a restarted cluster needs three intervals, after its election. */
    private static final long OVERDUE_SLACK_MS = 60_000;

    private static final String FENCED_MESSAGE = "The site that was promoted in this cluster's place owns the bucket. Stop this cluster";

    private record Confirmation(long generation, long seenMs) {
    }

    private final RemoteEnvironment environment;
    private final long startedMs;
    private BucketOwner seen;
    private boolean isChecking;
    private volatile Confirmation confirmation;
    private volatile RemoteProblem problem;

    BucketOwnership(RemoteEnvironment environment) {
        this.environment = environment;
        this.startedMs = environment.clock().monotonicMillis();
        this.seen = state();
    }

    private BucketOwner state() {
        return BucketOwner.of(environment.image());
    }

    long generation() {
        return state().generation();
    }

    /** Fails if this broker's bucket has no owner object although the cluster has created one, as with a wrong URL or a missing mount. */
    CompletableFuture<Void> verifyBucket() {
        return state().number() == 0 ? CompletableFuture.completedFuture(null)
                : environment.store().list(environment.layout().owners(), 1).thenAccept(keys -> {
                    if (keys.isEmpty()) {
                        throw new ObjectStoreException("The bucket has no trace of this cluster, which has used it before. Check milena.remote.url");
                    }
                });
    }

    /** Whether another cluster has written to the bucket last. */
    boolean hasOtherOwner() {
        return state().foreign() > 0;
    }

    /** Whether it may upload, and delete what it has uploaded from its disk. That goes on during an outage of the metadata database. */
    boolean mayUpload() {
        Confirmation last = confirmation;
        BucketOwner state = state();
        return last != null && last.generation() == state.generation() && !state.isForeign();
    }

    /** Whether it may remove records from the bucket. */
    boolean mayDelete() {
        Confirmation last = confirmation;
        return last != null && mayUpload() && environment.clock().monotonicMillis() - last.seenMs() <= validMs() && environment.deletions().isOpen();
    }

    private long validMs() {
        return VALID_INTERVALS * Math.min(environment.intervalMs(), Integer.MAX_VALUE) + SLACK_MS;
    }

    /** Confirms a renewal that has appeared in the metadata. */
    void tick() {
        BucketOwner state = state();
        synchronized (this) {
            // The numbers begin again after the claim of an empty bucket.
            boolean isNew = state.number() > seen.number() || state.generation() > seen.generation() && state.number() > 0;
            if (isChecking || !isNew || state.isForeign()) {
                return;
            }
            isChecking = true;
            seen = state;
        }
        long seenMs = environment.clock().monotonicMillis();
        String key = environment.layout().owners() + state.number();
        environment.store().read(key).whenComplete((token, error) -> {
            if (error == null && state.token().equals(new String(token, StandardCharsets.UTF_8))) {
                confirmation = new Confirmation(state.generation(), seenMs);
                problem = null;
            } else if (error != null && !(Errors.maybeUnwrapException(error) instanceof ObjectMissingException)) {
                problem = RemoteProblem.of(error, problem, environment.clock().millis());
            } else if (state().number() == state.number()) { // else a later renewal may have deleted it
                confirmation = null;
                problem = RemoteProblem.of(RemoteProblem.Kind.OWNERSHIP, "This broker does not find the object " + key + " that the controller has "
                        + "just created. All brokers must have the same milena.remote.url, and a directory must be shared by all", problem,
                        environment.clock().millis());
            }
            synchronized (this) {
                isChecking = false;
            }
        });
    }

    /** Why this broker cannot change the bucket; null if it can, if it has just started, or if it is a rehearsal, which must not. */
    RemoteProblem problem() {
        if (Restore.isRehearsal(environment.image())) {
            return null;
        }
        BucketOwner state = state();
        long nowMs = environment.clock().millis();
        if (state.isForeign()) {
            boolean isFenced = environment.deletions().isFenced();
            return new RemoteProblem(RemoteProblem.Kind.OWNERSHIP, isFenced ? FENCED_MESSAGE : foreignMessage(state), nowMs);
        }
        Confirmation last = confirmation;
        long ageMs = environment.clock().monotonicMillis() - (last == null ? startedMs : last.seenMs());
        return problem != null || ageMs <= validMs() + OVERDUE_SLACK_MS ? problem
                : new RemoteProblem(RemoteProblem.Kind.BUCKET, "The controller has not renewed the cluster's ownership of the bucket for "
                        + ageMs / 1_000 + " s, so " + (last == null ? "nothing is uploaded" : "no remote records expire") + ". See the controller's "
                        + "log, and check that it has tiered storage enabled", nowMs - ageMs);
    }

    private static String foreignMessage(BucketOwner state) {
        String remedy = state.claimed() == state.foreign()
                ? ", first delete the cluster-wide config " + RemoteStorageKeys.CLAIM + ", which an earlier claim has used. This alert then changes"
                : ", set the cluster-wide config " + RemoteStorageKeys.CLAIM + "=" + state.foreign();
        return state.foreign() == 0 ? "The bucket has no trace of this cluster, which has used it before. Nothing is uploaded or deleted. Check "
                + "milena.remote.url. To go on with an empty bucket" + remedy
                : "Another cluster with this cluster's id has written to the bucket last, or the metadata database was restored from a backup. "
                + "Nothing is uploaded or deleted. If the other cluster has stopped for good" + remedy;
    }
}
