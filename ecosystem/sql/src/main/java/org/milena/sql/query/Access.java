package org.milena.sql.query;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.milena.service.AuditEntry;
import org.milena.service.Caller;
import org.milena.service.ClientAccess;
import org.milena.service.JobLogins;
import org.milena.service.LocalTls;
import org.milena.service.ServiceOperations;
import org.milena.sql.common.SqlException;
import org.milena.sql.message.Correction;
import org.milena.sql.protocol.ErrorCode;
import org.milena.sql.protocol.Session;
import org.milena.sql.store.QueryDefinition;

/** A user's rights and login, which the broker evaluates anew for every call. */
public record Access(ServiceOperations operations) {

    /** Requires the right for a change, and audits a refusal. */
    public void requireForChange(Caller caller, SqlRight right, String action, String resource) {
        try {
            right.require(caller);
        } catch (SqlException e) {
            operations.audit(AuditEntry.of(caller, action, resource).withError(AuditEntry.DENIED, e.getMessage()));
            throw e;
        }
    }

    /** Requires that the caller of a request that is still running has not lost the right. */
    public void requireStill(Caller caller, SqlRight right) {
        right.require(operations.userAt(caller.grant(), caller.address()));
    }

    Set<String> allowedTopics(String grant, AclOperation operation, Collection<String> topics) {
        return topics.isEmpty() ? Set.of() : operations.authorize(grant, operation, ResourceType.TOPIC, topics);
    }

    void requireTopics(String grant, AclOperation operation, Collection<String> topics) {
        Set<String> allowed = allowedTopics(grant, operation, topics);
        List<String> denied = topics.stream().filter(topic -> !allowed.contains(topic)).toList();
        if (!denied.isEmpty()) {
            throw new SqlException(ErrorCode.FORBIDDEN, "The user " + Caller.nameOf(grant) + " lacks " + operation + " on the "
                    + (denied.size() == 1 ? "topic " : "topics ") + String.join(", ", denied) + ".");
        }
    }

    /** Checks everything that the author needed to create the query, apart from creating its topics. */
    void requireAuthor(QueryDefinition query) {
        SqlRight.MANAGE.require(operations.userAt(query.grant(), query.authorAddress()));
        requireTopics(query.grant(), AclOperation.READ, query.sources());
        requireTopics(query.grant(), AclOperation.WRITE, query.writtenTopics());
        requireTopics(query.grant(), AclOperation.READ, List.of(query.sink())); // the sink finds its open transactions with DescribeProducers
    }

    /** The recovery point from which the cluster was last restored, or null. */
    String restoredPoint() {
        return operations.client().restoredPoint().orElse(null);
    }

    /** Returns whether the brokers now issue logins that end with their queries. */
    boolean bindLogins() {
        return operations.jobLogins().bind() != JobLogins.Stage.UNBOUND;
    }

    /**
     * The user's login for the engine. It must never be stored or logged.
     *
     * @param job the id of a query, or null for a login that stays in the engine
     */
    Session session(String grant, String job, Map<String, Correction> corrections) {
        bindLogins();
        ClientAccess client = operations.client(grant, job);
        Session.Registry registry = client.registry().map(found -> new Session.Registry(found.url().toString(), found.user(), found.password(),
                LocalTls.certificate(found.url()).orElse(null))).orElse(null);
        return new Session(client.properties(), registry, null, corrections);
    }

    /** Refuses to store something that a server of release 0.3 would ignore or misread. {@code what} starts the sentence. */
    void requireUpgraded(String what) {
        if (operations.jobLogins().hasOlderBrokers()) {
            throw new SqlException(ErrorCode.UPGRADE_PENDING, what + " cannot be used while the cluster has servers of release 0.3, which "
                    + "would misread it. Finish the upgrade first.");
        }
    }

    /** Runs a change, and audits it unless it was refused for another reason than the caller's rights. */
    <T> T audited(AuditEntry entry, Supplier<T> change) {
        T result;
        try {
            result = change.get();
        } catch (SqlException e) {
            ErrorCode code = e.errorCode();
            if (code == ErrorCode.FORBIDDEN || code == ErrorCode.UNAVAILABLE || code == ErrorCode.INTERNAL) {
                operations.audit(entry.withError(code == ErrorCode.FORBIDDEN ? AuditEntry.DENIED : AuditEntry.FAILED, e.getMessage()));
            }
            throw e;
        }
        operations.audit(entry);
        return result;
    }
}
