package org.milena.broker.handler.share;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.authorizer.Operation;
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
import org.milena.broker.replication.Partition;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.MessageLimits;
import org.milena.protocol.message.WatchShareRecordsRequestData;
import org.milena.protocol.message.WatchShareRecordsRequestData.AddedWatch;
import org.milena.protocol.message.WatchShareRecordsResponseData;
import org.milena.protocol.selector.InvalidSelectorException;
import org.milena.protocol.selector.Selector;

/** WatchShareRecords. A watch needs READ on its group and its topic. One that is refused ends at once, with the error that a fetch would get. */
public final class WatchShareRecordsHandler implements RequestHandler<WatchShareRecordsRequestData> {

    private final ShareFetchHandler.Parts parts;
    private final ShareSessions sessions;
    private final Map<String, ConnectionWatches> byConnection = new ConcurrentHashMap<>();
    private final AtomicInteger brokerWeight = new AtomicInteger();

    public WatchShareRecordsHandler(ShareFetchHandler.Parts parts, ShareSessions sessions) {
        this.parts = parts;
        this.sessions = sessions;
    }

    public Api<WatchShareRecordsRequestData, WatchShareRecordsResponseData> api() {
        return new Api<>(ApiSpec.of(PrivateApiKey.WATCH_SHARE_RECORDS),
                Routing.addressed(),
                AccessRule.forClients(WatchShareRecordsHandler::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(WatchShareRecordsRequestData request, AccessCheck<WatchShareRecordsResponseData> check) {
        List<AddedWatch> added = new ArrayList<>(request.added());
        if (added.size() > MessageLimits.ADDED_WATCHES) {
            throw new InvalidRequestException("A request can add up to " + MessageLimits.ADDED_WATCHES + " watches");
        }
        check.retainGroups(Operation.READ, added, AddedWatch::groupId, (response, watch, denial) ->
                response.ended().add(ConnectionWatches.outcome(watch.id(), Errors.forException(denial.exception()))));
        if (added.size() < request.added().size()) {
            request.setAdded(added).setMaxWaitMs(0);
        }
    }

    @Override
    public void handle(RequestContext context, WatchShareRecordsRequestData request) {
        String connection = context.connectionId();
        boolean isFirst = !byConnection.containsKey(connection);
        ConnectionWatches watches = byConnection.computeIfAbsent(connection, id -> new ConnectionWatches(brokerWeight, parts.clock()));
        try {
            watches.respond();
            request.removed().forEach(watches::remove);
            LeaderLookup lookup = new LeaderLookup(parts.replicas(), context);
            for (AddedWatch added : request.added()) {
                add(context, lookup, watches, added);
            }
            watches.await(context, request.maxWaitMs());
        } finally {
            if (isFirst) {
                context.onDisconnect(() -> byConnection.remove(connection).close());
            }
        }
    }

    private void add(RequestContext context, LeaderLookup lookup, ConnectionWatches watches, AddedWatch watch) {
        long id = watch.id();
        String group = watch.groupId();
        try {
            sessions.requireFeature();
            if (group.isEmpty()) {
                throw new InvalidRequestException("The group id must not be empty");
            }
            Partition partition = lookup.find(new PartitionId(watch.topicId(), watch.partition()));
            watches.add(context, id, () -> parts.partitions().open(group, partition), selector(watch));
        } catch (ApiException e) {
            watches.remove(id);
            watches.ended(id, Errors.forException(e));
        }
    }

    private static Selector selector(AddedWatch watch) {
        String text = Utils.utf8(watch.selector());
        try {
            return text.isBlank() ? null : Selector.parse(text);
        } catch (InvalidSelectorException e) {
            throw new InvalidRequestException(e.getMessage());
        }
    }
}
