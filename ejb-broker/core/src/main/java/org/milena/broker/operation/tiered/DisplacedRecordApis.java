package org.milena.broker.operation.tiered;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.handler.audit.Changes;
import org.milena.broker.handler.audit.RequestedChange;
import org.milena.broker.objects.ObjectStoreException;
import org.milena.broker.operation.tiered.DisplacedMessages.Chunk;
import org.milena.broker.remote.DisplacedRecords;
import org.milena.broker.remote.RemoteLogManager;
import org.milena.broker.remote.RemoteLogStatus;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.DiscardDisplacedRecordsRequestData;
import org.milena.protocol.message.DiscardDisplacedRecordsResponseData;
import org.milena.protocol.message.ExportDisplacedRecordsRequestData;
import org.milena.protocol.message.ExportDisplacedRecordsResponseData;
import org.milena.protocol.message.ListDisplacedRecordsRequestData;
import org.milena.protocol.message.ListDisplacedRecordsResponseData;

/**
 * ListDisplacedRecords, ExportDisplacedRecords and DiscardDisplacedRecords, which need DESCRIBE, READ and DELETE on the topic. Every request of an
 * export is authorized, and the first is audited.
 */
public final class DisplacedRecordApis {

    private static final Logger LOG = System.getLogger(DisplacedRecordApis.class.getName());

    /** The size of a chunk of an object, so that each is downloaded once. */
    private static final int MAX_RESPONSE_BYTES = 4 << 20;

    private final RemoteLogManager manager;

    private DisplacedRecordApis(RemoteLogManager manager) {
        this.manager = manager;
    }

    public static void register(ApiRegistry registry, RemoteLogManager manager) {
        DisplacedRecordApis apis = new DisplacedRecordApis(manager);
        registry.register(apis.listApi()).register(apis.exportApi()).register(apis.discardApi());
    }

    private Api<ListDisplacedRecordsRequestData, ListDisplacedRecordsResponseData> listApi() {
        Function<ApiError, ListDisplacedRecordsResponseData> failed =
                error -> new ListDisplacedRecordsResponseData().setErrorCode(error.error().code()).setErrorMessage(error.message());
        return new Api<>(ApiSpec.of(PrivateApiKey.LIST_DISPLACED_RECORDS), Routing.addressed(),
                access(Operation.DESCRIBE, ListDisplacedRecordsRequestData::topic, failed), ResponseFilter.none(), Audit.none(), Throttling.REQUEST,
                serving(this::list, failed));
    }

    private Api<ExportDisplacedRecordsRequestData, ExportDisplacedRecordsResponseData> exportApi() {
        Function<ApiError, ExportDisplacedRecordsResponseData> failed =
                error -> DisplacedMessages.exportResponse(Chunk.NONE).setErrorCode(error.error().code()).setErrorMessage(error.message());
        Audit<ExportDisplacedRecordsRequestData, ExportDisplacedRecordsResponseData> audit = Audit.always((request, changes) -> {
            if (request.offset() <= 0) {
                add(changes, partition(request), request.id(), "export begun");
            }
        }, (response, results) -> results.others(response.errorCode()));
        return new Api<>(ApiSpec.of(PrivateApiKey.EXPORT_DISPLACED_RECORDS), Routing.leader(DisplacedRecordApis::partition),
                access(Operation.READ, ExportDisplacedRecordsRequestData::topic, failed), ResponseFilter.none(), audit, Throttling.REQUEST,
                serving(this::export, failed));
    }

    private Api<DiscardDisplacedRecordsRequestData, DiscardDisplacedRecordsResponseData> discardApi() {
        Function<ApiError, DiscardDisplacedRecordsResponseData> failed =
                error -> new DiscardDisplacedRecordsResponseData().setErrorCode(error.error().code()).setErrorMessage(error.message());
        Audit<DiscardDisplacedRecordsRequestData, DiscardDisplacedRecordsResponseData> audit = Audit.always(
                (request, changes) -> add(changes, partition(request), request.id(), "discarded"),
                (response, results) -> results.others(response.errorCode()));
        return new Api<>(ApiSpec.of(PrivateApiKey.DISCARD_DISPLACED_RECORDS), Routing.leader(DisplacedRecordApis::partition),
                access(Operation.DELETE, DiscardDisplacedRecordsRequestData::topic, failed), ResponseFilter.none(), audit, Throttling.REQUEST,
                serving(this::discard, failed));
    }

    private static <Q extends ApiMessage, R extends ApiMessage> AccessRule<Q, R> access(Operation needed, Function<Q, String> topic,
                                                                                        Function<ApiError, R> failed) {
        return AccessRule.of((request, check) -> {
            check.refuseWith(refusal -> failed.apply(DisplacedMessages.error(refusal)));
            check.require(needed, Resource.topic(topic.apply(request)));
        });
    }

    private static <Q extends ApiMessage, R extends ApiMessage> RequestHandler<Q> serving(Function<Q, CompletableFuture<R>> handler,
                                                                                          Function<ApiError, R> failed) {
        return (context, request) -> CompletableFuture.completedFuture(request).thenCompose(handler)
                .exceptionally(failure -> failed.apply(error(request, Errors.maybeUnwrapException(failure)))).thenAccept(context::reply);
    }

    private static TopicPartition partition(ExportDisplacedRecordsRequestData request) {
        return new TopicPartition(request.topic(), request.partition());
    }

    private static TopicPartition partition(DiscardDisplacedRecordsRequestData request) {
        return new TopicPartition(request.topic(), request.partition());
    }

    private static void add(Changes changes, TopicPartition partition, long id, String change) {
        changes.add(partition + " displaced records " + DisplacedMessages.format(id), RequestedChange.onTopic(partition.topic(), "", change));
    }

    private static ApiError error(ApiMessage request, Throwable failure) {
        if (failure instanceof ObjectStoreException) {
            return DisplacedMessages.error(new KafkaStorageException(failure.getMessage()));
        }
        if (!(failure instanceof ApiException)) {
            LOG.log(Level.ERROR, request + " failed", failure);
        }
        return DisplacedMessages.error(failure);
    }

    private Optional<RemoteLogStatus> led(TopicPartition partition) {
        return manager.status(partition).filter(status -> status.isLeader() && status.isKnown());
    }

    private CompletableFuture<ListDisplacedRecordsResponseData> list(ListDisplacedRecordsRequestData request) {
        return CompletableFuture.completedFuture(DisplacedMessages.listResponse(
                request.partitions().stream().distinct().map(index -> new TopicPartition(request.topic(), index))
                        .map(this::led).flatMap(Optional::stream).toList()));
    }

    private CompletableFuture<ExportDisplacedRecordsResponseData> export(ExportDisplacedRecordsRequestData request) {
        TopicPartition partition = partition(request);
        RemoteLogStatus status = led(partition).orElseThrow(() ->
                new NotLeaderOrFollowerException("This broker does not lead " + partition + ", or has not read its manifest yet"));
        DisplacedRecords displaced = status.displaced().stream().filter(each -> each.id() == request.id()).findAny()
                .orElseThrow(() -> new ResourceNotFoundException("Partition " + partition + " has no such displaced records"));
        long from = Math.max(request.offset(), displaced.firstOffset());
        return manager.readDisplaced(partition, displaced.id(), from, MAX_RESPONSE_BYTES).thenApply(read ->
                DisplacedMessages.exportResponse(read == null ? Chunk.NONE
                        : new Chunk(from, read.nextOffset(), read.aborted(), read.bytes().copy())));
    }

    private CompletableFuture<DiscardDisplacedRecordsResponseData> discard(DiscardDisplacedRecordsRequestData request) {
        return manager.discardDisplaced(partition(request), request.id()).thenApply(done -> new DiscardDisplacedRecordsResponseData());
    }
}
