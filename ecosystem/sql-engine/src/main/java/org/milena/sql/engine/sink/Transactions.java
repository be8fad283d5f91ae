package org.milena.sql.engine.sink;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.flink.kafka.shaded.org.apache.kafka.clients.admin.Admin;
import org.apache.flink.kafka.shaded.org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.flink.kafka.shaded.org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.flink.kafka.shaded.org.apache.kafka.clients.admin.TransactionListing;
import org.apache.flink.kafka.shaded.org.apache.kafka.clients.admin.TransactionState;
import org.apache.flink.kafka.shaded.org.apache.kafka.common.errors.TransactionalIdNotFoundException;

/** The transaction coordinator's view of a query's transactions. */
public final class Transactions {
    /** What happened to a transaction. */
    enum Outcome {
        OPEN, COMMITTED, ABORTED,
        /** The coordinator has no record of the transaction, usually because its transactional id has expired. */
        UNKNOWN
    }

    private final Properties client;

    /** Takes the properties for the connector's relocated admin client. */
    public Transactions(Properties client) {
        this.client = client;
    }

    /** Aborts the open transactions of a query that will not resume, which would block {@code read_committed} consumers until their timeout. */
    public void abortOpen(JobIdentity job) throws ExecutionException, InterruptedException {
        Properties impatient = new Properties();
        impatient.putAll(client);
        impatient.setProperty("request.timeout.ms", "10000");
        impatient.setProperty("default.api.timeout.ms", "10000");
        try (Admin admin = Admin.create(impatient)) {
            List<String> open = admin.listTransactions(new ListTransactionsOptions().filterStates(List.of(TransactionState.ONGOING))).all().get()
                    .stream().map(TransactionListing::transactionalId)
                    .filter(id -> id.startsWith(job.prefix()) && id.substring(job.prefix().length()).matches("out-\\d+-\\d+")).toList();
            admin.fenceProducers(open).all().get();
        }
    }

    Outcome outcome(String transactionalId, long producerId, int epoch) throws IOException, InterruptedException {
        Admin admin = Admin.create(client);
        try {
            TransactionDescription now = admin.describeTransactions(List.of(transactionalId)).description(transactionalId).get();
            return now.producerId() == producerId ? outcome(now.state(), now.producerEpoch() - epoch) : Outcome.UNKNOWN;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TransactionalIdNotFoundException) {
                return Outcome.UNKNOWN;
            }
            throw new IOException("The state of transaction " + transactionalId + " cannot be read", e.getCause());
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    /**
     * Derives the outcome from the id's current state and the number of epochs since the transaction. An abort at the timeout raises the epoch by one
     * and leaves the id in that state, because the sink reuses an id only after it has committed it. Any later state therefore follows a commit.
     */
    static Outcome outcome(TransactionState state, int epochsSince) {
        if (epochsSince < 0) {
            return Outcome.UNKNOWN;
        }
        return switch (state) {
            case PREPARE_COMMIT, COMPLETE_COMMIT -> Outcome.COMMITTED;
            case PREPARE_ABORT, COMPLETE_ABORT, PREPARE_EPOCH_FENCE -> epochsSince <= 1 ? Outcome.ABORTED : Outcome.COMMITTED;
            case ONGOING -> epochsSince == 0 ? Outcome.OPEN : Outcome.COMMITTED;
            case EMPTY -> epochsSince == 0 ? Outcome.UNKNOWN : Outcome.COMMITTED;
            default -> Outcome.UNKNOWN;
        };
    }
}
