package org.milena.broker.handler.transaction;

import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.api.cluster.PendingCommits;
import org.milena.broker.api.cluster.PendingCommits.Commit;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.handler.AccessCheck;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.time.BrokerClock;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;
import org.milena.protocol.schema.ListenerSchemas;
import org.milena.protocol.schema.PendingCommitSchemas;

/**
 * ReportPendingCommits, which every broker accepts. The connection also carries XA requests. So the handler responds at once on the event loop, and
 * reports a refusal as an error code instead of closing the connection.
 */
public final class ReportPendingCommitsHandler implements RequestHandler<StructMessage> {

    private final BiPredicate<String, PendingCommits> store;
    private final BrokerClock clock;

    /** @param store keeps a server's report without blocking, or returns false if it has no room */
    public ReportPendingCommitsHandler(BiPredicate<String, PendingCommits> store, BrokerClock clock) {
        this.store = store;
        this.clock = clock;
    }

    public Api<StructMessage, StructMessage> api() {
        return new Api<>(ApiSpec.of(PrivateApiKey.REPORT_PENDING_COMMITS),
                Routing.anyBroker(),
                AccessRule.of(ReportPendingCommitsHandler::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    /** Requires the same rights as every other XA request. */
    private static void authorize(StructMessage request, AccessCheck<StructMessage> check) {
        check.refuseWith(refusal -> response(Errors.forException(refusal)));
        check.require(Operation.ACT_AS_CLIENT, Resource.CLUSTER);
        check.require(Operation.WRITE, Resource.transactionalId(request.struct().getString(PendingCommitSchemas.RESOURCE_MANAGER.name)));
    }

    @Override
    public void handle(RequestContext context, StructMessage message) {
        Struct request = message.struct();
        String server = name(request.getString(PendingCommitSchemas.RESOURCE_MANAGER.name));
        long nowMs = clock.millis();
        List<Commit> commits = Arrays.stream(request.getArray(PendingCommitSchemas.COMMITS.name)).limit(PendingCommitSchemas.MAX_COMMITS)
                .map(commit -> commit(server, (Struct) commit, nowMs)).sorted(Comparator.comparing(Commit::since)).toList();
        int total = Math.max(commits.size(), request.getInt(PendingCommitSchemas.TOTAL.name));
        boolean isStored = store.test(server, new PendingCommits(commits, total - commits.size()));
        context.reply(response(isStored ? Errors.NONE : Errors.POLICY_VIOLATION));
    }

    private static Commit commit(String server, Struct commit, long nowMs) {
        long ageMs = Math.max(0, Math.min(commit.getLong(PendingCommitSchemas.AGE.name), nowMs));
        return new Commit(server,
                name(commit.getString(PendingCommitSchemas.XID.name)),
                name(commit.getString(PendingCommitSchemas.DATABASE.name)),
                Instant.ofEpochMilli(nowMs - ageMs),
                ListenerSchemas.truncate(commit.getString(PendingCommitSchemas.CAUSE.name), PendingCommitSchemas.MAX_CAUSE_LENGTH));
    }

    private static String name(String text) {
        return ListenerSchemas.truncate(text, PendingCommitSchemas.MAX_NAME_LENGTH);
    }

    private static StructMessage response(Errors error) {
        return new StructMessage(PrivateApiKey.REPORT_PENDING_COMMITS,
                new Struct(PendingCommitSchemas.RESPONSE).set(PendingCommitSchemas.ERROR.name, error.code()));
    }
}
