package org.milena.broker.handler.group;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.handler.AccessCheck;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.AdvertisedBrokers;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.Address;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.time.Timer;

/**
 * FindCoordinator v0-6, for groups and transactions. The first question makes the internal topic and waits for it, which spares
 * the client the COORDINATOR_NOT_AVAILABLE that Kafka answers at once; but not for ever, since the disk may hang. Coordinators of other kinds (share
 * groups) are not served by this broker: INVALID_REQUEST, as Kafka answers for a kind it doesn't know.
 */
public final class FindCoordinatorHandler implements RequestHandler<FindCoordinatorRequestData> {

    public static final byte GROUP = 0;
    public static final byte TRANSACTION = 1;

    /** The request names no timeout; this is shorter than that of any client. */
    static final long PATIENCE_MS = 5_000;

    /**
     * A kind of coordinator.
     *
     * @param partitionFor the partition of the topic that holds a key
     * @param ensureTopic  makes the topic; must not block. May be asked again while it is being made
     */
    public record Kind(String topic, ToIntFunction<String> partitionFor, Supplier<CompletableFuture<?>> ensureTopic) {
    }

    private final Map<Byte, Kind> kinds;
    private final Supplier<MetadataImage> metadata;

    /** @param kinds by the key type of the request */
    public FindCoordinatorHandler(Map<Byte, Kind> kinds, Supplier<MetadataImage> metadata) {
        this.kinds = Map.copyOf(kinds);
        this.metadata = metadata;
    }

    public Api<FindCoordinatorRequestData, FindCoordinatorResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.FIND_COORDINATOR, 0, 6),
                Routing.anyBroker(),
                AccessRule.of(FindCoordinatorHandler::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(FindCoordinatorRequestData request, AccessCheck<FindCoordinatorResponseData> check) {
        boolean transaction = request.keyType() == TRANSACTION;
        AccessCheck.Refusal<FindCoordinatorResponseData, String> refusal = (response, key, denial) ->
                response.coordinators().add(error(key, denial.error(), denial.reason()));
        if (check.version() < 4) {
            check.require(Operation.DESCRIBE, transaction ? Resource.transactionalId(request.key()) : Resource.group(request.key()));
        } else if (transaction) {
            check.retainTransactionalIds(Operation.DESCRIBE, request.coordinatorKeys(), refusal);
        } else {
            check.retainGroups(Operation.DESCRIBE, request.coordinatorKeys(), group -> group, refusal);
        }
    }

    @Override
    public void handle(RequestContext context, FindCoordinatorRequestData request) {
        Kind kind = kinds.get(request.keyType());
        if (kind == null || metadata.get().topic(kind.topic()) != null) {
            context.reply(answer(context, request));
            return;
        }
        CompletableFuture<?> topic = kind.ensureTopic().get();
        AtomicBoolean answered = new AtomicBoolean();
        Runnable answer = () -> {
            if (answered.compareAndSet(false, true)) {
                // Whether it worked or not: the image says what to answer.
                context.reply(answer(context, request));
            }
        };
        if (topic.isDone()) {
            answer.run();
            return;
        }
        Timer.Task patience = context.schedule(PATIENCE_MS, answer);
        topic.whenComplete((done, e) -> {
            patience.cancel();
            answer.run();
        });
    }

    private ApiMessage answer(RequestContext context, FindCoordinatorRequestData request) {
        if (context.apiVersion() >= 4) {
            List<Coordinator> all = request.coordinatorKeys().stream().map(key -> find(context, request.keyType(), key)).toList();
            return new FindCoordinatorResponseData().setCoordinators(all);
        }
        Coordinator one = find(context, request.keyType(), request.key());
        return new FindCoordinatorResponseData().setErrorCode(one.errorCode()).setErrorMessage(one.errorMessage())
                .setNodeId(one.nodeId()).setHost(one.host()).setPort(one.port());
    }

    private Coordinator find(RequestContext context, byte keyType, String key) {
        Kind kind = kinds.get(keyType);
        if (kind == null) {
            return error(key, Errors.INVALID_REQUEST, "Coordinator key type " + keyType + " is not supported. "
                    + "This broker coordinates only groups and transactions.");
        }
        MetadataImage image = metadata.get();
        TopicImage topic = image.topic(kind.topic());
        PartitionImage partition = topic == null ? null : topic.partitions().get(kind.partitionFor().applyAsInt(key));
        AdvertisedBrokers advertised = new AdvertisedBrokers(context, image);
        for (BrokerImage broker : advertised.live()) {
            if (partition != null && broker.id() == partition.leader()) {
                Address address = advertised.addressOf(broker);
                return new Coordinator().setKey(key).setNodeId(broker.id()).setHost(address.host()).setPort(address.port());
            }
        }
        return error(key, Errors.COORDINATOR_NOT_AVAILABLE, Errors.COORDINATOR_NOT_AVAILABLE.message());
    }

    private static Coordinator error(String key, Errors error, String message) {
        return new Coordinator().setKey(key).setNodeId(-1).setHost("").setPort(-1).setErrorCode(error.code()).setErrorMessage(message);
    }
}
