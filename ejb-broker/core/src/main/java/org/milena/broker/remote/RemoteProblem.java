package org.milena.broker.remote;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.log.RemoteReadException;
import org.milena.broker.objects.ObjectStoreException;

/**
 * Why tiered storage does not work for a broker or a partition.
 *
 * @param message names the cause, and a remedy if there is one
 * @param sinceMs when the problem began, by the wall clock
 */
public record RemoteProblem(Kind kind, String message, long sinceMs) {

    /** The causes that alerts and metrics tell apart. */
    public enum Kind {
        /** The bucket cannot be reached, is slow, or refuses a request. */
        BUCKET,
        /** An object is missing or has other bytes than were stored. */
        DAMAGE,
        /** Another cluster, or another leader, has written to the bucket last. */
        OWNERSHIP,
        /** An open transaction keeps a segment from being uploaded. */
        TRANSACTION,
        /** A local segment cannot be read or deleted. */
        LOG,
        /** A leader's records have taken the offsets of remote ones, which wait for an operator. */
        DISPLACED,
        /** The bucket has records of a topic that is not tiered. */
        UNTIERED
    }

    /** @param before the problem of the previous attempt, or null. If it is of the same kind, the new one continues it */
    static RemoteProblem of(Kind kind, String message, RemoteProblem before, long nowMs) {
        return new RemoteProblem(kind, message, before != null && before.kind == kind ? before.sinceMs : nowMs);
    }

    static RemoteProblem of(Throwable error, RemoteProblem before, long nowMs) {
        Throwable cause = Errors.maybeUnwrapException(error);
        cause = cause instanceof UncheckedIOException ? cause.getCause() : cause;
        Kind kind = cause instanceof DamagedObjectException ? Kind.DAMAGE
                : cause instanceof ManifestStore.ConflictException || cause instanceof HistoryCheck.FencedException ? Kind.OWNERSHIP
                : cause instanceof ObjectStoreException || cause instanceof RemoteReadException
                        || cause instanceof ReconciliationRequests.RefusedException ? Kind.BUCKET : Kind.LOG;
        boolean isExpected = kind != Kind.LOG || cause instanceof IOException || cause instanceof ApiException;
        return of(kind, isExpected && cause.getMessage() != null ? cause.getMessage() : cause.toString(), before, nowMs);
    }
}
