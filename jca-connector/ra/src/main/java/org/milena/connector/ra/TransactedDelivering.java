package org.milena.connector.ra;

import jakarta.ejb.EJBException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.milena.client.Branch;
import org.milena.client.ClientException;
import org.milena.client.OffsetRanges;
import org.milena.client.SplitTransaction;

/**
 * In a transaction of the server: the bean's work and the group's offset are committed or rolled back together. The group checks the member
 * when the offset is sent, just before the vote; nothing can refuse it after that.
 */
final class TransactedDelivering implements Delivering {

    private static final List<Class<?>> WRAPPERS = List.of(ResourceException.class, EJBException.class, RollbackException.class,
            HeuristicMixedException.class, HeuristicRollbackException.class, SystemException.class);

    private final Endpoints endpoints;
    private final DeliveryResource resource;
    private final XAResource enlisted;
    private final CompletionWatch completions;
    private final SplitReport splits;
    private MessageEndpoint endpoint;

    /** @param enlisted the resource, as the transaction manager is to see it */
    TransactedDelivering(Endpoints endpoints, DeliveryResource resource, XAResource enlisted, CompletionWatch completions, SplitReport splits) {
        this.endpoints = endpoints;
        this.resource = resource;
        this.enlisted = enlisted;
        this.completions = completions;
        this.splits = splits;
    }

    @Override
    public Outcome deliver(List<DeliveredRecord> records, Progress progress) {
        try {
            if (endpoint == null) {
                endpoint = endpoints.create(enlisted);
            }
            endpoint.beforeDelivery(endpoints.method());
        } catch (NoSuchMethodException | ResourceException | RuntimeException e) {
            return prevented(e);
        }
        Branch branch = resource.branch();
        if (branch == null || !branch.isOpen()) { // the server could not enlist the resource, or its start failed, and it went on all the same
            return prevented(new IllegalStateException("The application server began the transaction without enlisting the resource that commits the "
                    + "group's offset. Its log may have the cause"));
        }
        completions.watchDrivers();
        long begunNanos = System.nanoTime();
        PayaraInvocation payara = endpoints.payaraInvocation();
        Throwable thrown = null;
        ClientException refused = null;
        try {
            endpoints.call(endpoint, records);
            refused = addProgress(branch, progress);
        } catch (Exception | Error e) {
            thrown = Endpoints.thrown(e);
            branch.doom("the delivery has failed: " + thrown);
        }
        Throwable atEnd = null;
        try {
            if (payara != null) {
                payara.watchPrepare();
            }
            endpoint.afterDelivery();
            atEnd = payara == null ? null : payara.failure();
        } catch (ResourceException | RuntimeException | Error e) {
            atEnd = e;
            close(); // who knows in which state it is
        }
        boolean committed = resource.end() == DeliveryResource.End.COMMITTED;
        if (resource.end() != null && SplitReport.isSplit(atEnd, committed)) {
            Throwable cause = commitFailure(atEnd);
            splits.send(new SplitTransaction(branch.xid().toString(), committed, endpoints.name(), describe(records), DeadLetters.message(cause),
                    System.currentTimeMillis()));
            if (committed) {
                return new Outcome(Outcome.Kind.DONE, cause);
            }
        }
        Outcome outcome = outcome(branch, thrown, refused != null ? refused : branch.offsetsFailure(), commitFailure(atEnd));
        boolean failed = outcome.kind() == Outcome.Kind.FAILED || outcome.kind() == Outcome.Kind.UNKNOWN;
        if (failed && (resource.timedOut() || payara != null && payara.timedOut())) {
            long deliveryMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos);
            return new Outcome(outcome.kind(), new TransactionTimeoutException(deliveryMs, thrown));
        }
        return outcome;
    }

    private static String describe(List<DeliveredRecord> records) {
        OffsetRanges offsets = new OffsetRanges();
        records.forEach(record -> offsets.add(record.topic(), record.partition(), record.offset()));
        return "the delivery of " + offsets;
    }

    /** Why a commit has failed, without the exceptions that the server wraps around it. Narayana attaches a resource's vote as suppressed. */
    private static Throwable commitFailure(Throwable reported) {
        if (reported instanceof XAException && reported.getCause() instanceof SQLException sql && sql.getSQLState() != null) {
            return sql;
        }
        if (WRAPPERS.stream().noneMatch(type -> type.isInstance(reported))) {
            return reported;
        }
        Throwable inner = reported.getCause() != null ? reported.getCause()
                : Arrays.stream(reported.getSuppressed()).filter(XAException.class::isInstance).findFirst().orElse(null);
        if (inner == null && reported instanceof RollbackException && reported.getMessage() == null) { // Payara discards the XAException
            return new RollbackException("A resource did not prepare the transaction, and the application server does not report why."
                    + " Check the database's log for a violated deferred constraint or a lost connection");
        }
        return inner == null ? reported : commitFailure(inner);
    }

    /** The bean is not called. WildFly leaves a transaction that could not be begun rightly to the thread, until it is ended. */
    private Outcome prevented(Exception why) {
        if (endpoint != null) {
            try {
                endpoint.afterDelivery();
            } catch (ResourceException | RuntimeException e) {
                why.addSuppressed(e);
            }
            close();
        }
        return new Outcome(Outcome.Kind.PREVENTED, why);
    }

    private Outcome outcome(Branch branch, Throwable thrown, ClientException refused, Throwable atEnd) {
        DeliveryResource.End end = resource.end();
        if (end == DeliveryResource.End.COMMITTED) {
            return Outcome.DONE;
        }
        if (branch.timedOutByThrottling()) {
            return new Outcome(Outcome.Kind.PREVENTED, new IllegalStateException("The transaction timed out while a quota throttled its sends."
                    + " Raise the quota or the transaction timeout"));
        }
        if (end == null) {
            return new Outcome(Outcome.Kind.UNKNOWN, thrown != null ? thrown : atEnd);
        }
        if (refused != null) { // by the group, which has nothing to do with the record; or the bean took longer than the branch lasts
            return new Outcome(refused.isTransactionGone() ? Outcome.Kind.UNKNOWN : Outcome.Kind.PREVENTED, refused);
        }
        if (Endpoints.isStopping(thrown)) {
            return new Outcome(Outcome.Kind.PREVENTED, thrown);
        }
        // Deferred records fail at the prepare, whose exception a server may discard.
        ClientException unsent = thrown == null && end == DeliveryResource.End.REFUSED ? branch.doomed() : null;
        if (unsent != null) {
            return new Outcome(unsent.isAboutRecords() ? Outcome.Kind.FAILED : Outcome.Kind.UNKNOWN, unsent);
        }
        Throwable cause = thrown != null ? thrown : atEnd;
        // A broker that was away, or has lost the transaction by its restart, looks like a bean that takes too long.
        if (thrown == null ? end == DeliveryResource.End.REFUSED : branch.doomed().isTemporary()) {
            return new Outcome(Outcome.Kind.UNKNOWN, cause);
        }
        return new Outcome(Outcome.Kind.FAILED, cause != null ? cause : new IllegalStateException("The bean marked its transaction for rollback"));
    }

    /**
     * @return why not; the transaction is rolled back then
     * @throws ClientException what the bean sent in the same branch has failed, and the bean went on: a failure of its own
     */
    private ClientException addProgress(Branch branch, Progress progress) throws ClientException {
        if (resource.branch() == null) {
            throw new IllegalStateException("The transaction ended before the bean's method returned");
        }
        if (branch.doomed() != null) {
            throw branch.doomed();
        }
        try {
            progress.addTo(branch);
            return null;
        } catch (ClientException e) {
            branch.doom(e.getMessage());
            return e;
        }
    }

    @Override
    public void close() {
        if (endpoint != null) {
            endpoint.release();
            endpoint = null;
        }
    }
}
