package org.milena.broker.handler.share;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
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
import org.milena.protocol.message.TxnShareAcknowledgeRequestData;
import org.milena.protocol.message.TxnShareAcknowledgeRequestData.AcceptedRange;
import org.milena.protocol.message.TxnShareAcknowledgeResponseData;

/** TxnShareAcknowledge: accepts records within a transaction. It needs WRITE on the transactional id, and READ on the group and the topic. */
public final class TxnShareAcknowledgeHandler implements RequestHandler<TxnShareAcknowledgeRequestData> {

    private final ReplicaManager replicas;
    private final SharePartitions partitions;

    public TxnShareAcknowledgeHandler(ReplicaManager replicas, SharePartitions partitions) {
        this.replicas = replicas;
        this.partitions = partitions;
    }

    public Api<TxnShareAcknowledgeRequestData, TxnShareAcknowledgeResponseData> api() {
        return new Api<>(ApiSpec.of(PrivateApiKey.TXN_SHARE_ACKNOWLEDGE),
                Routing.addressed(),
                AccessRule.forClients(TxnShareAcknowledgeHandler::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(TxnShareAcknowledgeRequestData request, AccessCheck<TxnShareAcknowledgeResponseData> check) {
        check.refuseWith(TxnShareAcknowledgeHandler::response);
        check.require(Operation.WRITE, Resource.transactionalId(request.transactionalId()));
        check.require(Operation.READ, Resource.group(request.groupId()));
    }

    @Override
    public void handle(RequestContext context, TxnShareAcknowledgeRequestData request) {
        try {
            ShareSession.Key key = ShareSessions.key(request.groupId(), request.memberId());
            Partition partition = new LeaderLookup(replicas, context)
                    .find(new PartitionId(request.topicId(), request.partition()));
            List<Acknowledgement> ranges = ranges(request);
            String transactionalId = request.transactionalId();
            long producerId = request.producerId();
            short producerEpoch = request.producerEpoch();
            int backoffMs = request.backoffMs();
            if (ranges.isEmpty() || transactionalId.isEmpty() || producerId < 0 || producerEpoch < 0 || backoffMs < 0) {
                throw new InvalidRequestException("A transactional acknowledgement needs records, a producer and a backoff that is not negative");
            }
            AbortPolicy onAbort = new AbortPolicy(backoffMs,  request.awaitRelease());
            partitions.withLocks(key.groupId(), partition)
                    .acknowledgeInTransaction(key.memberId(), ranges, transactionalId, producerId, producerEpoch, onAbort)
                    .whenComplete((done, error) -> context.reply(response(error)));
        } catch (ApiException e) {
            context.reply(response(e));
        }
    }

    private static List<Acknowledgement> ranges(TxnShareAcknowledgeRequestData request) {
        List<Acknowledgement> ranges = new ArrayList<>();
        long previous = -1;
        for (AcceptedRange range : request.ranges()) {
            long first = range.firstOffset();
            long last = range.lastOffset();
            Acknowledgements.requireAscending(previous, first, last);
            ranges.add(new Acknowledgement(first, last, Acknowledgement.Type.ACCEPT));
            previous = last;
        }
        return ranges;
    }

    /** @param failure null for success */
    private static TxnShareAcknowledgeResponseData response(Throwable failure) {
        ApiError error = failure == null ? ApiError.NONE : ApiError.fromThrowable(failure);
        return new TxnShareAcknowledgeResponseData().setErrorCode(error.error().code()).setErrorMessage(error.message());
    }
}
