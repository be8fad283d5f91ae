package org.milena.broker.handler.transaction;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;
import org.apache.kafka.common.protocol.Errors;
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
import org.milena.protocol.message.MessageLimits;
import org.milena.protocol.message.ReportPendingCommitsRequestData;
import org.milena.protocol.message.ReportPendingCommitsRequestData.ReportedCommit;
import org.milena.protocol.message.ReportPendingCommitsResponseData;

/**
 * ReportPendingCommits, which every broker accepts. The connection also carries XA requests. So the handler responds at once on the event loop, and
 * reports a refusal as an error code instead of closing the connection.
 */
public final class ReportPendingCommitsHandler implements RequestHandler<ReportPendingCommitsRequestData> {

    private final BiPredicate<String, PendingCommits> store;
    private final BrokerClock clock;

    /** @param store keeps a server's report without blocking, or returns false if it has no room */
    public ReportPendingCommitsHandler(BiPredicate<String, PendingCommits> store, BrokerClock clock) {
        this.store = store;
        this.clock = clock;
    }

    public Api<ReportPendingCommitsRequestData, ReportPendingCommitsResponseData> api() {
        return new Api<>(ApiSpec.of(PrivateApiKey.REPORT_PENDING_COMMITS),
                Routing.anyBroker(),
                AccessRule.of(ReportPendingCommitsHandler::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    /** Requires the same rights as every other XA request. */
    private static void authorize(ReportPendingCommitsRequestData request, AccessCheck<ReportPendingCommitsResponseData> check) {
        check.refuseWith(refusal -> response(Errors.forException(refusal)));
        check.require(Operation.ACT_AS_CLIENT, Resource.CLUSTER);
        check.require(Operation.WRITE, Resource.transactionalId(request.resourceManager()));
    }

    @Override
    public void handle(RequestContext context, ReportPendingCommitsRequestData request) {
        String server = name(request.resourceManager());
        long nowMs = clock.millis();
        List<Commit> commits = request.commits().stream().limit(MessageLimits.PENDING_COMMITS)
                .map(commit -> commit(server, commit, nowMs)).sorted(Comparator.comparing(Commit::since)).toList();
        int total = Math.max(commits.size(), request.total());
        boolean isStored = store.test(server, new PendingCommits(commits, total - commits.size()));
        context.reply(response(isStored ? Errors.NONE : Errors.POLICY_VIOLATION));
    }

    private static Commit commit(String server, ReportedCommit commit, long nowMs) {
        long ageMs = Math.max(0, Math.min(commit.ageMs(), nowMs));
        return new Commit(server,
                name(commit.xid()),
                name(commit.database()),
                Instant.ofEpochMilli(nowMs - ageMs),
                MessageLimits.truncate(commit.cause(), MessageLimits.TEXT_CHARS));
    }

    private static String name(String text) {
        return MessageLimits.truncate(text, MessageLimits.XA_NAME_CHARS);
    }

    private static ReportPendingCommitsResponseData response(Errors error) {
        return new ReportPendingCommitsResponseData().setErrorCode(error.code());
    }
}
