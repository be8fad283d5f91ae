package org.milena.broker.handler.jms;

import static java.util.concurrent.CompletableFuture.completedFuture;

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
import org.milena.protocol.jms.DestinationDefaults;
import org.milena.protocol.jms.JmsNames;
import org.milena.protocol.jms.ReplyTopics;
import org.milena.protocol.jms.SubscriptionDefinition;
import org.milena.protocol.jms.SubscriptionId;
import org.milena.protocol.message.CatalogAction;
import org.milena.protocol.message.JmsCatalogRequestData;
import org.milena.protocol.message.JmsCatalogResponseData;
import org.milena.protocol.message.MessageLimits;

/**
 * JmsCatalog. A request that concerns a group goes to its coordinator. A sender may not look that up, so any broker serves it if the queue is ready,
 * and otherwise names the coordinator.
 */
public final class JmsCatalogHandler implements RequestHandler<JmsCatalogRequestData> {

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
        registry.register(new Api<JmsCatalogRequestData, JmsCatalogResponseData>(ApiSpec.of(PrivateApiKey.JMS_CATALOG),
                Routing.addressed(),
                AccessRule.of(JmsCatalogHandler::authorize),
                ResponseFilter.none(),
                Audit.none(), // RequestCaller audits what changes topics
                Throttling.REQUEST,
                handler));
        return new JmsReview(environment, handler.queues, handler.subscriptions);
    }

    private static void authorize(JmsCatalogRequestData request, AccessCheck<JmsCatalogResponseData> check) {
        check.refuseWith(refusal -> errorResponse(refusal));
        check.require(Operation.ACT_AS_CLIENT, Resource.CLUSTER);
        CatalogAction action = CatalogAction.of(request);
        String topic = request.topic();
        if (action == CatalogAction.SEND_TO_QUEUE || action == CatalogAction.SEND_TO_TOPIC) {
            check.require(Operation.WRITE, Resource.topic(topic));
        } else if (action == CatalogAction.RECEIVE_FROM_TOPIC) {
            check.require(Operation.READ, Resource.topic(topic));
        } else if (action != CatalogAction.REPLY_TOPIC && action != CatalogAction.CHECK_DEFAULTS) {
            check.require(Operation.READ, Resource.group(action == CatalogAction.RECEIVE_FROM_QUEUE ? topic : request.groupId()));
            if (action == CatalogAction.RECEIVE_FROM_QUEUE || action == CatalogAction.SUBSCRIBE) {
                check.require(Operation.READ, Resource.topic(topic));
            }
        }
    }

    @Override
    public void handle(RequestContext context, JmsCatalogRequestData request) {
        completedFuture(context).thenCompose(start -> serve(context, request)).exceptionally(JmsCatalogHandler::errorResponse)
                .thenAccept(context::reply);
    }

    private CompletableFuture<JmsCatalogResponseData> serve(RequestContext context, JmsCatalogRequestData request) {
        features.require(Feature.JMS, "Using Jakarta Messaging");
        if (!features.isFinal(Feature.JMS)) {
            throw new CoordinatorLoadInProgressException("The cluster has not raised its feature level to " + Feature.JMS.level()
                    + " yet. It does so 30 seconds after the last broker has started or was upgraded");
        }
        CatalogAction action = CatalogAction.of(request);
        if (action == null) {
            throw new InvalidRequestException("The action is unknown");
        }
        JmsCaller caller = new RequestCaller(context, processor, environment, defaults(request));
        return switch (action) {
            case SEND_TO_QUEUE -> sendToQueue(caller, topic(request, true));
            case RECEIVE_FROM_QUEUE -> queues.resolve(caller, topic(request, true), true).thenCompose(queue -> respond(caller, queue));
            case SEND_TO_TOPIC, RECEIVE_FROM_TOPIC -> topics.resolveTopic(caller, topic(request, false)).thenApply(JmsCatalogHandler::response);
            case SUBSCRIBE -> subscribe(context, caller, request).thenCompose(subscription -> respond(caller, subscription));
            case UNSUBSCRIBE -> subscriptions.unsubscribe(subscription(request)).thenApply(done -> new JmsCatalogResponseData());
            case REPLY_TOPIC -> {
                context.authorization().require(Operation.READ, Resource.topic(ReplyTopics.of(context.authorization().principal().identity())));
                yield topics.resolveReplyTopic(caller).thenApply(JmsCatalogHandler::response);
            }
            case CLAIM_CLIENT_ID, RELEASE_CLIENT_ID -> completedFuture(clientId(context, request, action == CatalogAction.CLAIM_CLIENT_ID));
            case CHECK_DEFAULTS -> {
                ClientDefaults.check(environment.config().get(), caller.defaults());
                yield completedFuture(new JmsCatalogResponseData());
            }
        };
    }

    private CompletableFuture<JmsCatalogResponseData> respond(JmsCaller caller, Destination withGroup) {
        return expiry.grant(caller, withGroup).thenApply(JmsCatalogHandler::response);
    }

    private CompletableFuture<JmsCatalogResponseData> sendToQueue(JmsCaller caller, String name) {
        Destination ready = queues.readyForSending(name);
        if (ready != null) {
            return respond(caller, ready);
        }
        return environment.topics().internalTopic(OffsetsTopic.NAME).thenCompose(offsets -> environment.groups().coordinates(name)
                ? queues.resolve(caller, name, false).thenCompose(queue -> respond(caller, queue))
                : completedFuture(new JmsCatalogResponseData().setErrorCode(Errors.NOT_COORDINATOR.code()).setCoordinatorId(
                        offsets == null ? -1 : offsets.partitions().get(environment.groups().partitionFor(name)).leader())));
    }

    private CompletableFuture<Destination> subscribe(RequestContext context, JmsCaller caller, JmsCatalogRequestData request) {
        SubscriptionDefinition definition = new SubscriptionDefinition(topic(request, false), request.selector(),
                request.noLocal(), request.shared());
        RequestInfo info = new RequestInfo(ApiKeys.SHARE_GROUP_HEARTBEAT.latestVersion(), context.clientId(), context.clientAddress().toString());
        return subscriptions.subscribe(caller, info, subscription(request), definition, member(request));
    }

    private JmsCatalogResponseData clientId(RequestContext context, JmsCatalogRequestData request, boolean claims) {
        String key = request.groupId();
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
        return new JmsCatalogResponseData();
    }

    private static DestinationDefaults defaults(JmsCatalogRequestData request) {
        DestinationDefaults defaults = DestinationDefaults.of(request);
        for (String target : List.of(defaults.deadLetterTopic(), defaults.expiryTopic())) {
            if (!target.isEmpty()) {
                topic(target, true);
            }
        }
        return defaults;
    }

    private static String topic(JmsCatalogRequestData request, boolean queue) {
        return topic(request.topic(), queue);
    }

    /** The client has mapped the name, but the broker does not rely on its checks. */
    private static String topic(String mapped, boolean queue) {
        String name = JmsNames.jmsName(mapped);
        if (name == null) {
            throw new InvalidTopicException("The topic is reserved, or no JMS name maps to it");
        }
        return JmsNames.topic(queue, name);
    }

    private static SubscriptionId subscription(JmsCatalogRequestData request) {
        return Optional.ofNullable(SubscriptionId.ofGroup(request.groupId()))
                .orElseThrow(() -> new InvalidRequestException("The group id is not that of a JMS subscription"));
    }

    private static String member(JmsCatalogRequestData request) {
        String member = request.member();
        if (member.isBlank() || member.length() > MAX_MEMBER_LENGTH) {
            throw new InvalidRequestException("The id of a member or owner must have 1 to " + MAX_MEMBER_LENGTH + " characters");
        }
        return member;
    }

    private static JmsCatalogResponseData response(Destination destination) {
        JmsCatalogResponseData response = new JmsCatalogResponseData().setTopic(destination.topic())
                .setForeignText(destination.foreignText())
                .setMaxMessageBytes(destination.maxMessageBytes())
                .setExpiryTopic(destination.expiryTopic());
        return destination.group() == null ? response : response.setGroupId(destination.group())
                .setDeadLetterTopic(destination.delivery().deadLetterTopic())
                .setMaxLocks(destination.delivery().maxRecordLocks())
                .setDeliveryLimit(destination.delivery().deliveryCountLimit());
    }

    private static JmsCatalogResponseData errorResponse(Throwable failure) {
        Throwable cause = Errors.maybeUnwrapException(failure);
        if (!(cause instanceof ApiException)) {
            LOG.log(Level.ERROR, "A JmsCatalog request failed", cause);
        }
        return new JmsCatalogResponseData().setErrorCode(Errors.forException(cause).code())
                .setErrorMessage(cause instanceof ApiException ? MessageLimits.truncate(cause.getMessage(), MAX_MESSAGE_LENGTH) : null);
    }
}
