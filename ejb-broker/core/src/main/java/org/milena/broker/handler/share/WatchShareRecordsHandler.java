package org.milena.broker.handler.share;

import static org.milena.protocol.schema.ShareWatchSchemas.ADDED;
import static org.milena.protocol.schema.ShareWatchSchemas.ENDED;
import static org.milena.protocol.schema.ShareWatchSchemas.GROUP;
import static org.milena.protocol.schema.ShareWatchSchemas.ID;
import static org.milena.protocol.schema.ShareWatchSchemas.MAX_ADDED;
import static org.milena.protocol.schema.ShareWatchSchemas.MAX_WAIT;
import static org.milena.protocol.schema.ShareWatchSchemas.PARTITION;
import static org.milena.protocol.schema.ShareWatchSchemas.REMOVED;
import static org.milena.protocol.schema.ShareWatchSchemas.SELECTOR;
import static org.milena.protocol.schema.ShareWatchSchemas.TOPIC_ID;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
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
import org.milena.protocol.StructMessage;
import org.milena.protocol.selector.InvalidSelectorException;
import org.milena.protocol.selector.Selector;

/** WatchShareRecords. A watch needs READ on its group and its topic. One that is refused ends at once, with the error that a fetch would get. */
public final class WatchShareRecordsHandler implements RequestHandler<StructMessage> {

    private final ShareFetchHandler.Parts parts;
    private final ShareSessions sessions;
    private final Map<String, ConnectionWatches> byConnection = new ConcurrentHashMap<>();
    private final AtomicInteger brokerWeight = new AtomicInteger();

    public WatchShareRecordsHandler(ShareFetchHandler.Parts parts, ShareSessions sessions) {
        this.parts = parts;
        this.sessions = sessions;
    }

    public Api<StructMessage, StructMessage> api() {
        return new Api<>(ApiSpec.of(PrivateApiKey.WATCH_SHARE_RECORDS),
                Routing.addressed(),
                AccessRule.forClients(WatchShareRecordsHandler::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(StructMessage message, AccessCheck<StructMessage> check) {
        Struct request = message.struct();
        List<Object> added = new ArrayList<>(Arrays.asList(request.getArray(ADDED.name)));
        if (added.size() > MAX_ADDED) {
            throw new InvalidRequestException("A request can add up to " + MAX_ADDED + " watches");
        }
        check.retainGroups(Operation.READ, added, watch -> ((Struct) watch).getString(GROUP.name), (response, watch, denial) -> {
            Struct refusal = ConnectionWatches.outcome(((Struct) watch).getLong(ID.name), Errors.forException(denial.exception()));
            response.struct().set(ENDED.name, Stream.concat(Stream.of(response.struct().getArray(ENDED.name)), Stream.of(refusal)).toArray());
        });
        if (added.size() < request.getArray(ADDED.name).length) {
            request.set(ADDED.name, added.toArray()).set(MAX_WAIT.name, 0);
        }
    }

    @Override
    public void handle(RequestContext context, StructMessage message) {
        Struct request = message.struct();
        String connection = context.connectionId();
        boolean isFirst = !byConnection.containsKey(connection);
        ConnectionWatches watches = byConnection.computeIfAbsent(connection, id -> new ConnectionWatches(brokerWeight, parts.clock()));
        try {
            watches.respond();
            for (Object id : request.getArray(REMOVED.name)) {
                watches.remove((Long) id);
            }
            LeaderLookup lookup = new LeaderLookup(parts.replicas(), context);
            for (Object added : request.getArray(ADDED.name)) {
                add(context, lookup, watches, (Struct) added);
            }
            watches.await(context, request.getInt(MAX_WAIT.name));
        } finally {
            if (isFirst) {
                context.onDisconnect(() -> byConnection.remove(connection).close());
            }
        }
    }

    private void add(RequestContext context, LeaderLookup lookup, ConnectionWatches watches, Struct watch) {
        long id = watch.getLong(ID.name);
        String group = watch.getString(GROUP.name);
        try {
            sessions.requireFeature();
            if (group.isEmpty()) {
                throw new InvalidRequestException("The group id must not be empty");
            }
            Partition partition = lookup.find(new PartitionId((Uuid) watch.get(TOPIC_ID.name), watch.getInt(PARTITION.name)));
            watches.add(context, id, () -> parts.partitions().open(group, partition), selector(watch));
        } catch (ApiException e) {
            watches.remove(id);
            watches.ended(id, Errors.forException(e));
        }
    }

    private static Selector selector(Struct watch) {
        String text = Utils.utf8((ByteBuffer) watch.get(SELECTOR.name));
        try {
            return text.isBlank() ? null : Selector.parse(text);
        } catch (InvalidSelectorException e) {
            throw new InvalidRequestException(e.getMessage());
        }
    }
}
