package org.milena.broker.handler.share;

import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.AWAIT_RELEASE;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.BACKOFF;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.ERROR;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.FIRST_OFFSET;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.GROUP;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.LAST_OFFSET;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.MEMBER;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.MESSAGE;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.PARTITION;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.PRODUCER_EPOCH;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.PRODUCER_ID;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.RANGES;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.RESPONSE;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.TOPIC_ID;
import static org.milena.protocol.schema.TxnShareAcknowledgeSchemas.TRANSACTIONAL_ID;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.requests.ApiError;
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
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.share.AbortPolicy;
import org.milena.broker.share.Acknowledgement;
import org.milena.broker.share.SharePartitions;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

/** TxnShareAcknowledge: accepts records within a transaction. It needs WRITE on the transactional id, and READ on the group and the topic. */
public final class TxnShareAcknowledgeHandler implements RequestHandler<StructMessage> {

    private final ReplicaManager replicas;
    private final SharePartitions partitions;

    public TxnShareAcknowledgeHandler(ReplicaManager replicas, SharePartitions partitions) {
        this.replicas = replicas;
        this.partitions = partitions;
    }

    public Api<StructMessage, StructMessage> api() {
        return new Api<>(ApiSpec.of(PrivateApiKey.TXN_SHARE_ACKNOWLEDGE),
                Routing.addressed(),
                AccessRule.forClients(TxnShareAcknowledgeHandler::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(StructMessage request, AccessCheck<StructMessage> check) {
        check.refuseWith(TxnShareAcknowledgeHandler::response);
        check.require(Operation.WRITE, Resource.transactionalId((String) request.struct().get(TRANSACTIONAL_ID.name)));
        check.require(Operation.READ, Resource.group((String) request.struct().get(GROUP.name)));
    }

    @Override
    public void handle(RequestContext context, StructMessage message) {
        Struct request = message.struct();
        try {
            ShareSession.Key key = ShareSessions.key((String) request.get(GROUP.name), (String) request.get(MEMBER.name));
            Partition partition = new LeaderLookup(replicas, context)
                    .find(new PartitionId((Uuid) request.get(TOPIC_ID.name), (Integer) request.get(PARTITION.name)));
            List<Acknowledgement> ranges = ranges(request);
            String transactionalId = (String) request.get(TRANSACTIONAL_ID.name);
            long producerId = (Long) request.get(PRODUCER_ID.name);
            short producerEpoch = (Short) request.get(PRODUCER_EPOCH.name);
            int backoffMs = (Integer) request.get(BACKOFF.name);
            if (ranges.isEmpty() || transactionalId.isEmpty() || producerId < 0 || producerEpoch < 0 || backoffMs < 0) {
                throw new InvalidRequestException("A transactional acknowledgement needs records, a producer and a backoff that is not negative");
            }
            AbortPolicy onAbort = new AbortPolicy(backoffMs, request.hasField(AWAIT_RELEASE.name) && (Boolean) request.get(AWAIT_RELEASE.name));
            partitions.withLocks(key.groupId(), partition)
                    .acknowledgeInTransaction(key.memberId(), ranges, transactionalId, producerId, producerEpoch, onAbort)
                    .whenComplete((done, error) -> context.reply(response(error)));
        } catch (ApiException e) {
            context.reply(response(e));
        }
    }

    private static List<Acknowledgement> ranges(Struct request) {
        List<Acknowledgement> ranges = new ArrayList<>();
        long previous = -1;
        for (Object element : (Object[]) request.get(RANGES.name)) {
            long first = (Long) ((Struct) element).get(FIRST_OFFSET.name);
            long last = (Long) ((Struct) element).get(LAST_OFFSET.name);
            Acknowledgements.requireAscending(previous, first, last);
            ranges.add(new Acknowledgement(first, last, Acknowledgement.Type.ACCEPT));
            previous = last;
        }
        return ranges;
    }

    /** @param failure null for success */
    private static StructMessage response(Throwable failure) {
        ApiError error = failure == null ? ApiError.NONE : ApiError.fromThrowable(failure);
        return new StructMessage(PrivateApiKey.TXN_SHARE_ACKNOWLEDGE,
                new Struct(RESPONSE).set(ERROR.name, error.error().code()).set(MESSAGE.name, error.message()));
    }
}
