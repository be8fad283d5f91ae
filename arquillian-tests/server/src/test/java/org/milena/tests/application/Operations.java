package org.milena.tests.application;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.TransactionCoordination;
import org.milena.broker.api.TransactionsUnavailableException;
import org.milena.broker.api.operation.BrokerOperations;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.JmsOperations;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TransactionOperations;
import org.milena.broker.api.security.AclOperations;
import org.milena.broker.api.security.QuotaOperations;
import org.milena.broker.api.security.QuotaType;

/** Calls each interface that an application can inject, and returns a line for each result. */
@Path("operations")
@ApplicationScoped
public class Operations {

    private static final Caller CALLER = new Caller("admin-application", Caller.Origin.APPLICATION, null);

    @Inject TopicOperations topics;
    @Inject RecordOperations records;
    @Inject GroupOperations groups;
    @Inject ShareGroupOperations shareGroups;
    @Inject TransactionOperations transactions;
    @Inject BrokerOperations brokers;
    @Inject JmsOperations jms;
    @Inject AclOperations acls;
    @Inject QuotaOperations quotas;
    @Inject TransactionCoordination coordination;

    @GET
    public String controller() {
        return outcome(brokers.cluster(CALLER).thenApply(BrokerOperations.Cluster::controller));
    }

    /** Uses the topic, and then deletes it. */
    @GET
    @Path("{topic}")
    public String use(@PathParam("topic") String topic) throws TransactionsUnavailableException {
        QuotaOperations.Entity client = new QuotaOperations.Entity(Map.of("client-id", topic));
        join(records.send(CALLER, topic, new NewRecord(1, null, null, new byte[] {7}, List.of())));
        join(groups.setOffsets(CALLER, topic, List.of(new NewOffset(topic, 1, 1)), GroupOperations.Members.NEW_GROUP));
        join(quotas.alter(CALLER, client, Map.of(QuotaType.PRODUCER_BYTE_RATE, 1024.0), Set.of()));
        try {
            return String.join("\n",
                    "partitions " + join(topics.describe(CALLER, topic)).partitions().size(),
                    "value " + join(records.read(CALLER, new RecordQuery(topic, 1, 0, 10, true))).records().get(0).value()[0],
                    "offsets " + join(groups.progress(CALLER, topic)).stream().map(GroupOperations.Progress::topic).toList(),
                    "quota " + join(quotas.list(CALLER)).stream().filter(quota -> quota.entity().equals(client))
                            .map(quota -> quota.limits().get(QuotaType.PRODUCER_BYTE_RATE)).toList(),
                    "dead letters " + join(shareGroups.deadLetterTopics(CALLER)).contains(topic),
                    "transaction " + outcome(transactions.describe(CALLER, topic)),
                    "destination " + jms.destination(CALLER, topic),
                    "visible " + acls.visibleNames(CALLER).topics().test(topic),
                    "branches " + coordination.waitingBranches());
        } finally {
            join(quotas.alter(CALLER, client, Map.of(), Set.of(QuotaType.PRODUCER_BYTE_RATE)));
            join(groups.delete(CALLER, topic));
            join(topics.delete(CALLER, topic));
        }
    }

    private static String outcome(CompletionStage<?> operation) {
        return join(operation.handle((value, failure) -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            return cause instanceof OperationException refusal ? refusal.error() : String.valueOf(cause == null ? value : cause);
        }));
    }

    private static <T> T join(CompletionStage<T> operation) {
        return operation.toCompletableFuture().join();
    }
}
