package org.milena.broker.handler.jms;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.milena.protocol.schema.JmsCatalogSchemas.GROUP;
import static org.milena.protocol.schema.JmsCatalogSchemas.MEMBER;
import static org.milena.protocol.schema.JmsCatalogSchemas.TOPIC;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.group.RequestInfo;
import org.milena.broker.handler.AccessCheck;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.jms.ClientDefaults;
import org.milena.broker.jms.ClientIds;
import org.milena.broker.jms.Destination;
import org.milena.broker.jms.DestinationTopics;
import org.milena.broker.jms.ExpiryPermissions;
import org.milena.broker.jms.JmsCaller;
import org.milena.broker.jms.JmsEnvironment;
import org.milena.broker.jms.JmsReview;
import org.milena.broker.jms.Queues;
import org.milena.broker.jms.Subscriptions;
import org.milena.broker.time.BrokerClock;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;
import org.milena.protocol.jms.DestinationDefaults;
import org.milena.protocol.jms.JmsNames;
import org.milena.protocol.jms.ReplyTopics;
import org.milena.protocol.jms.SubscriptionDefinition;
import org.milena.protocol.jms.SubscriptionId;
import org.milena.protocol.schema.JmsCatalogSchemas;
import org.milena.protocol.schema.JmsCatalogSchemas.Action;
import org.milena.protocol.schema.ListenerSchemas;

/**
 * JmsCatalog. A request that concerns a group goes to its coordinator. A sender may not look that up, so any broker serves it if the queue is ready,
 * and otherwise names the coordinator.
 */
public final class JmsCatalogHandler implements RequestHandler<StructMessage> {

    private static final Logger LOG = System.getLogger(JmsCatalogHandler.class.getName());
    private static final int MAX_MEMBER_LENGTH = 255;
    private static final int MAX_MESSAGE_LENGTH = 4_000;

    private final JmsEnvironment environment;
    private final RequestProcessor processor;
    private final FeatureGate features;
    private final DestinationTopics topics;
    private final Queues queues;
    private final Subscriptions subscriptions;
    private final ClientIds clientIds;
    private final ExpiryPermissions expiry;

    private JmsCatalogHandler(JmsEnvironment environment, RequestProcessor processor, BrokerClock clock) {
        this.environment = environment;
        this.processor = processor;
        this.features = environment.topics().features();
        this.topics = new DestinationTopics(environment);
        this.queues = new Queues(environment, topics);
        this.subscriptions = new Subscriptions(environment, topics);
        this.clientIds = new ClientIds(clock::monotonicMillis);
        this.expiry = new ExpiryPermissions(environment, topics);
    }

    /** Returns the task that the caller must run periodically. */
    public static JmsReview register(ApiRegistry registry, JmsEnvironment environment, BrokerClock clock) {
        JmsCatalogHandler handler = new JmsCatalogHandler(environment, new RequestProcessor(registry), clock);
        registry.register(new Api<StructMessage, StructMessage>(ApiSpec.of(PrivateApiKey.JMS_CATALOG),
                Routing.addressed(),
                AccessRule.of(JmsCatalogHandler::authorize),
                ResponseFilter.none(),
                Audit.none(), // RequestCaller audits what changes topics
                Throttling.REQUEST,
                handler));
        return new JmsReview(environment, handler.queues, handler.subscriptions);
    }

    private static void authorize(StructMessage message, AccessCheck<StructMessage> check) {
        check.refuseWith(refusal -> new StructMessage(PrivateApiKey.JMS_CATALOG, errorResponse(refusal)));
        check.require(Operation.ACT_AS_CLIENT, Resource.CLUSTER);
        Action action = Action.of(message.struct());
        String topic = message.struct().getString(TOPIC.name);
        if (action == Action.SEND_TO_QUEUE || action == Action.SEND_TO_TOPIC) {
            check.require(Operation.WRITE, Resource.topic(topic));
        } else if (action == Action.RECEIVE_FROM_TOPIC) {
            check.require(Operation.READ, Resource.topic(topic));
        } else if (action != Action.REPLY_TOPIC && action != Action.CHECK_DEFAULTS) {
            check.require(Operation.READ, Resource.group(action == Action.RECEIVE_FROM_QUEUE ? topic : message.struct().getString(GROUP.name)));
            if (action == Action.RECEIVE_FROM_QUEUE || action == Action.SUBSCRIBE) {
                check.require(Operation.READ, Resource.topic(topic));
            }
        }
    }

    @Override
    public void handle(RequestContext context, StructMessage message) {
        completedFuture(message.struct()).thenCompose(request -> serve(context, request)).exceptionally(JmsCatalogHandler::errorResponse)
                .thenAccept(response -> context.reply(new StructMessage(PrivateApiKey.JMS_CATALOG, response)));
    }

    private CompletableFuture<Struct> serve(RequestContext context, Struct request) {
        features.require(Feature.JMS, "Using Jakarta Messaging");
        if (!features.isFinal(Feature.JMS)) {
            throw new CoordinatorLoadInProgressException("The cluster has not raised its feature level to " + Feature.JMS.level()
                    + " yet. It does so 30 seconds after the last broker has started or was upgraded");
        }
        Action action = Action.of(request);
        if (action == null) {
            throw new InvalidRequestException("The action is unknown");
        }
        JmsCaller caller = new RequestCaller(context, processor, environment, defaults(request));
        return switch (action) {
            case SEND_TO_QUEUE -> sendToQueue(caller, topic(request, true));
            case RECEIVE_FROM_QUEUE -> queues.resolve(caller, topic(request, true), true).thenCompose(queue -> respond(caller, queue));
            case SEND_TO_TOPIC, RECEIVE_FROM_TOPIC -> topics.resolveTopic(caller, topic(request, false)).thenApply(JmsCatalogHandler::response);
            case SUBSCRIBE -> subscribe(context, caller, request).thenCompose(subscription -> respond(caller, subscription));
            case UNSUBSCRIBE -> subscriptions.unsubscribe(subscription(request)).thenApply(done -> JmsCatalogSchemas.response(Errors.NONE, null));
            case REPLY_TOPIC -> {
                context.authorization().require(Operation.READ, Resource.topic(ReplyTopics.of(context.authorization().principal().identity())));
                yield topics.resolveReplyTopic(caller).thenApply(JmsCatalogHandler::response);
            }
            case CLAIM_CLIENT_ID, RELEASE_CLIENT_ID -> completedFuture(clientId(context, request, action == Action.CLAIM_CLIENT_ID));
            case CHECK_DEFAULTS -> {
                ClientDefaults.check(environment.config().get(), caller.defaults());
                yield completedFuture(JmsCatalogSchemas.response(Errors.NONE, null));
            }
        };
    }

    private CompletableFuture<Struct> respond(JmsCaller caller, Destination withGroup) {
        return expiry.grant(caller, withGroup).thenApply(JmsCatalogHandler::response);
    }

    private CompletableFuture<Struct> sendToQueue(JmsCaller caller, String name) {
        Destination ready = queues.readyForSending(name);
        if (ready != null) {
            return respond(caller, ready);
        }
        return environment.topics().internalTopic(OffsetsTopic.NAME).thenCompose(offsets -> environment.groups().coordinates(name)
                ? queues.resolve(caller, name, false).thenCompose(queue -> respond(caller, queue))
                : completedFuture(JmsCatalogSchemas.response(Errors.NOT_COORDINATOR, null).set(JmsCatalogSchemas.COORDINATOR.name,
                        offsets == null ? -1 : offsets.partitions().get(environment.groups().partitionFor(name)).leader())));
    }

    private CompletableFuture<Destination> subscribe(RequestContext context, JmsCaller caller, Struct request) {
        SubscriptionDefinition definition = new SubscriptionDefinition(topic(request, false), request.getString(JmsCatalogSchemas.SELECTOR.name),
                (Boolean) request.get(JmsCatalogSchemas.NO_LOCAL.name), (Boolean) request.get(JmsCatalogSchemas.SHARED.name));
        RequestInfo info = new RequestInfo(ApiKeys.SHARE_GROUP_HEARTBEAT.latestVersion(), context.clientId(), context.clientAddress().toString());
        return subscriptions.subscribe(caller, info, subscription(request), definition, member(request));
    }

    private Struct clientId(RequestContext context, Struct request, boolean claims) {
        String key = request.getString(GROUP.name);
        if (!SubscriptionId.isClientIdKey(key)) {
            throw new InvalidRequestException("The request does not name the key of a client id");
        }
        if (!environment.groups().coordinates(key)) {
            throw Errors.NOT_COORDINATOR.exception();
        }
        ClientIds.Owner owner = new ClientIds.Owner(context.principal(), member(request));
        if (claims) {
            clientIds.claim(key, owner, context.connectionId(), context::onDisconnect);
        } else {
            clientIds.release(key, owner);
        }
        return JmsCatalogSchemas.response(Errors.NONE, null);
    }

    private static DestinationDefaults defaults(Struct request) {
        DestinationDefaults defaults = JmsCatalogSchemas.defaults(request);
        for (String target : List.of(defaults.deadLetterTopic(), defaults.expiryTopic())) {
            if (!target.isEmpty()) {
                topic(target, true);
            }
        }
        return defaults;
    }

    private static String topic(Struct request, boolean queue) {
        return topic(request.getString(TOPIC.name), queue);
    }

    /** The client has mapped the name, but the broker does not rely on its checks. */
    private static String topic(String mapped, boolean queue) {
        String name = JmsNames.jmsName(mapped);
        if (name == null) {
            throw new InvalidTopicException("The topic is reserved, or no JMS name maps to it");
        }
        return JmsNames.topic(queue, name);
    }

    private static SubscriptionId subscription(Struct request) {
        return Optional.ofNullable(SubscriptionId.ofGroup(request.getString(GROUP.name)))
                .orElseThrow(() -> new InvalidRequestException("The group id is not that of a JMS subscription"));
    }

    private static String member(Struct request) {
        String member = request.getString(MEMBER.name);
        if (member.isBlank() || member.length() > MAX_MEMBER_LENGTH) {
            throw new InvalidRequestException("The id of a member or owner must have 1 to " + MAX_MEMBER_LENGTH + " characters");
        }
        return member;
    }

    private static Struct response(Destination destination) {
        Struct response = JmsCatalogSchemas.response(Errors.NONE, null).set(TOPIC.name, destination.topic())
                .set(JmsCatalogSchemas.FOREIGN_TEXT.name, destination.foreignText())
                .set(JmsCatalogSchemas.MAX_MESSAGE_BYTES.name, destination.maxMessageBytes())
                .set(JmsCatalogSchemas.EXPIRY_TOPIC.name, destination.expiryTopic());
        return destination.group() == null ? response : response.set(GROUP.name, destination.group())
                .set(JmsCatalogSchemas.DEAD_LETTER_TOPIC.name, destination.delivery().deadLetterTopic())
                .set(JmsCatalogSchemas.MAX_LOCKS.name, destination.delivery().maxRecordLocks())
                .set(JmsCatalogSchemas.DELIVERY_LIMIT.name, destination.delivery().deliveryCountLimit());
    }

    private static Struct errorResponse(Throwable failure) {
        Throwable cause = Errors.maybeUnwrapException(failure);
        if (!(cause instanceof ApiException)) {
            LOG.log(Level.ERROR, "A JmsCatalog request failed", cause);
        }
        return JmsCatalogSchemas.response(Errors.forException(cause),
                cause instanceof ApiException ? ListenerSchemas.truncate(cause.getMessage(), MAX_MESSAGE_LENGTH) : null);
    }
}
