package org.milena.broker.operation.tiered;

import static org.milena.broker.operation.tiered.DisplacedMessages.errorResponse;
import static org.milena.broker.operation.tiered.DisplacedMessages.id;
import static org.milena.broker.operation.tiered.DisplacedMessages.offset;
import static org.milena.broker.operation.tiered.DisplacedMessages.partition;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.ApiSpec;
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
import org.milena.protocol.StructMessage;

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
        Routing<StructMessage> leader = Routing.leader(DisplacedMessages::partition);
        registry.register(api(PrivateApiKey.LIST_DISPLACED_RECORDS, Routing.addressed(), Operation.DESCRIBE, Audit.none(), apis::list));
        registry.register(api(PrivateApiKey.EXPORT_DISPLACED_RECORDS, leader, Operation.READ, audit((request, changes) -> {
            if (offset(request) <= 0) {
                add(changes, request, "export begun");
            }
        }), apis::export));
        registry.register(api(PrivateApiKey.DISCARD_DISPLACED_RECORDS, leader, Operation.DELETE,
                audit((request, changes) -> add(changes, request, "discarded")), apis::discard));
    }

    private static Api<StructMessage, StructMessage> api(PrivateApiKey key, Routing<StructMessage> routing, Operation needed,
                                                         Audit<StructMessage, StructMessage> audit,
                                                         Function<StructMessage, CompletableFuture<StructMessage>> handler) {
        AccessRule<StructMessage, StructMessage> access = AccessRule.of((request, check) -> {
            check.refuseWith(refusal -> errorResponse(request, refusal));
            check.require(needed, Resource.topic(DisplacedMessages.topic(request)));
        });
        return new Api<>(ApiSpec.of(key), routing, access, ResponseFilter.none(), audit, Throttling.REQUEST,
                (context, request) -> CompletableFuture.completedFuture(request).thenCompose(handler)
                        .exceptionally(failure -> failed(request, Errors.maybeUnwrapException(failure))).thenAccept(context::reply));
    }

    private static Audit<StructMessage, StructMessage> audit(BiConsumer<StructMessage, Changes> changes) {
        return Audit.always(changes, (response, results) -> results.others(DisplacedMessages.error(response).error().code()));
    }

    private static void add(Changes changes, StructMessage request, String change) {
        changes.add(partition(request) + " displaced records " + DisplacedMessages.format(id(request)),
                RequestedChange.onTopic(DisplacedMessages.topic(request), "", change));
    }

    private static StructMessage failed(StructMessage request, Throwable failure) {
        if (failure instanceof ObjectStoreException) {
            return errorResponse(request, new KafkaStorageException(failure.getMessage()));
        }
        if (!(failure instanceof ApiException)) {
            LOG.log(Level.ERROR, request.api().apiName() + " failed for topic " + DisplacedMessages.topic(request), failure);
        }
        return errorResponse(request, failure);
    }

    private Optional<RemoteLogStatus> led(TopicPartition partition) {
        return manager.status(partition).filter(status -> status.isLeader() && status.isKnown());
    }

    private CompletableFuture<StructMessage> list(StructMessage request) {
        return CompletableFuture.completedFuture(DisplacedMessages.listResponse(
                DisplacedMessages.partitions(request).distinct().map(this::led).flatMap(Optional::stream).toList()));
    }

    private CompletableFuture<StructMessage> export(StructMessage request) {
        TopicPartition partition = partition(request);
        RemoteLogStatus status = led(partition).orElseThrow(() ->
                new NotLeaderOrFollowerException("This broker does not lead " + partition + ", or has not read its manifest yet"));
        DisplacedRecords displaced = status.displaced().stream().filter(each -> each.id() == id(request)).findAny()
                .orElseThrow(() -> new ResourceNotFoundException("Partition " + partition + " has no such displaced records"));
        long from = Math.max(offset(request), displaced.firstOffset());
        return manager.readDisplaced(partition, displaced.id(), from, MAX_RESPONSE_BYTES).thenApply(read ->
                DisplacedMessages.exportResponse(read == null ? Chunk.NONE
                        : new Chunk(from, read.nextOffset(), read.aborted(), read.bytes().copy())));
    }

    private CompletableFuture<StructMessage> discard(StructMessage request) {
        return manager.discardDisplaced(partition(request), id(request)).thenApply(done -> DisplacedMessages.discardResponse());
    }
}
