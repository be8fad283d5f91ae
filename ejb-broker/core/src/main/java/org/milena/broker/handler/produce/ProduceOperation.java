package org.milena.broker.handler.produce;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.TopicAuthorization;
import org.milena.broker.handler.NewLeaders;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.produce.schema.RequestValidation;
import org.milena.broker.metadata.MetadataImage;

/**
 * A produce request in work: counts the partitions that are not committed yet and answers when there are none.
 * Each partition's answer is written by one thread before it counts down, and read after the last one did.
 */
final class ProduceOperation {

    /** With every other error a producer is told where the log starts: it tells a lost sequence from one that retention took. */
    private static final Set<Errors> NOTHING_TO_SAY_OF_THE_LOG = EnumSet.of(Errors.MESSAGE_TOO_LARGE, Errors.RECORD_LIST_TOO_LARGE,
            Errors.CORRUPT_MESSAGE, Errors.KAFKA_STORAGE_ERROR);

    private static final short NEW_LEADERS_SINCE = 10;

    private final RequestContext context;
    private final TopicAuthorization authorization;
    private final short acks;
    private final boolean durable;
    private final int timeoutMs;
    private final Supplier<MetadataImage> metadata;
    private final ProduceResponseData response = new ProduceResponseData();
    private final AtomicInteger pending = new AtomicInteger(1);
    private volatile boolean anyFailed;
    private RequestValidation validation;

    ProduceOperation(RequestContext context, short acks, boolean durable, int timeoutMs, Supplier<MetadataImage> metadata) {
        this.context = context;
        this.authorization = TopicAuthorization.of(context.authorization(), Operation.WRITE);
        this.acks = acks;
        this.durable = durable;
        this.timeoutMs = Math.max(0, timeoutMs);
        this.metadata = metadata;
    }

    TopicAuthorization authorization() {
        return authorization;
    }

    /** Null if no batch of the request needs schema validation. */
    RequestValidation validation() {
        return validation;
    }

    void validation(RequestValidation validation) {
        this.validation = validation;
    }

    short acks() {
        return acks;
    }

    /** Whether the request has {@link org.milena.protocol.PrivateProduceFields#DURABLE_TAG}. */
    boolean isDurable() {
        return durable;
    }

    int timeoutMs() {
        return timeoutMs;
    }

    short version() {
        return context.apiVersion();
    }

    RequestContext context() {
        return context;
    }

    ProduceResponseData response() {
        return response;
    }

    void begin() {
        pending.incrementAndGet();
    }

    void failed(PartitionProduceResponse answer, Throwable error) {
        anyFailed = true;
        Errors code = Errors.forException(error);
        answer.setErrorCode(code.code()).setBaseOffset(-1).setLogAppendTimeMs(-1);
        if (NOTHING_TO_SAY_OF_THE_LOG.contains(code)) {
            answer.setLogStartOffset(-1);
        }
        if (code != Errors.UNKNOWN_SERVER_ERROR) {
            answer.setErrorMessage(error.getMessage());
        }
        answer.setRecordErrors(recordErrors(error));
    }

    private static List<BatchIndexAndErrorMessage> recordErrors(Throwable error) {
        List<BatchIndexAndErrorMessage> errors = new ArrayList<>();
        if (error instanceof org.milena.broker.log.validate.RecordErrors bad) {
            bad.recordErrors().forEach((index, text) ->
                    errors.add(new BatchIndexAndErrorMessage().setBatchIndex(index).setBatchIndexErrorMessage(text)));
        }
        return errors;
    }

    private void tellNewLeaders() {
        NewLeaders leaders = new NewLeaders(context, metadata.get());
        response.responses().forEach(topic -> topic.partitionResponses().stream()
                .filter(partition -> partition.errorCode() == Errors.NOT_LEADER_OR_FOLLOWER.code())
                .forEach(partition -> leaders.reportLeader(topic.name(), topic.topicId(), partition.index(),
                        (broker, epoch) -> partition.currentLeader().setLeaderId(broker).setLeaderEpoch(epoch))));
        if (!leaders.isEmpty()) {
            leaders.reportEndpoints((broker, host, port, rack) -> response.nodeEndpoints()
                    .add(new ProduceResponseData.NodeEndpoint().setNodeId(broker).setHost(host).setPort(port).setRack(rack)));
        }
    }

    /** One part is done; the last one answers. */
    void done() {
        if (pending.decrementAndGet() > 0) {
            return;
        }
        if (acks != 0) {
            if (anyFailed && context.apiVersion() >= NEW_LEADERS_SINCE) {
                tellNewLeaders();
            }
            context.reply(response);
        } else if (anyFailed) {
            context.closeConnection(); // all the protocol has for a client that wants no answer
        } else {
            context.noReply();
        }
    }
}
