package org.milena.broker.operation.finish;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.api.operation.DeadLetterBatch;
import org.milena.broker.api.operation.DeadLetterBatch.Letter;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.handler.AccessCheck;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.operation.finish.FinishMessages.Request;
import org.milena.broker.share.QueueBrowser.Claim;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.jms.DestinationKind;
import org.milena.protocol.message.FinishAction;
import org.milena.protocol.message.FinishRecordsRequestData;
import org.milena.protocol.message.FinishRecordsResponseData;

/**
 * Serves FinishRecords. It needs the rights of an offset reset, and WRITE on the topic that gets the copies. Requests with the same transactional
 * id are served one after another. Thread-safe; no method blocks.
 */
public final class FinishRecordsApi {

    private static final Logger LOG = System.getLogger(FinishRecordsApi.class.getName());

    private final FinishEnvironment environment;
    /** The last request for each transactional id, until it has ended. */
    private final Map<String, CompletableFuture<Void>> turns = new ConcurrentHashMap<>();

    public FinishRecordsApi(FinishEnvironment environment) {
        this.environment = environment;
    }

    public Api<FinishRecordsRequestData, FinishRecordsResponseData> api() {
        return new Api<>(ApiSpec.of(PrivateApiKey.FINISH_RECORDS),
                Routing.addressed(),
                AccessRule.of(FinishRecordsApi::authorize),
                ResponseFilter.none(),
                Audit.always(FinishAudit::of),
                Throttling.REQUEST,
                this::handle);
    }

    private static void authorize(FinishRecordsRequestData message, AccessCheck<FinishRecordsResponseData> check) {
        Request request = FinishMessages.request(message);
        check.refuseWith(FinishMessages::errorResponse);
        check.require(Operation.READ, Resource.group(request.group()));
        check.require(Operation.ALTER_OFFSETS, Resource.topic(request.source().topic()));
        if (request.target() != null) {
            check.require(Operation.WRITE, Resource.topic(request.target()));
        }
    }

    private void handle(RequestContext context, FinishRecordsRequestData message) {
        completedFuture(message).thenCompose(start -> serve(context, message)).thenApply(FinishMessages::response).exceptionally(failure -> {
            if (!(Errors.maybeUnwrapException(failure) instanceof ApiException)) {
                LOG.log(Level.ERROR, "FinishRecords failed for " + FinishMessages.request(message).source(), failure);
            }
            return FinishMessages.errorResponse(failure);
        }).thenAccept(context::reply);
    }

    private CompletableFuture<Claim> serve(RequestContext context, FinishRecordsRequestData message) {
        if (!context.byOperator() && context.member() < 0) { // The copies would not count against the client's quota.
            throw new InvalidRequestException("FinishRecords is not served to clients. Use the REST API");
        }
        List<Letter> letters = FinishMessages.records(message);
        Request asked = FinishMessages.request(message);
        validate(asked, letters);
        if (letters.isEmpty()) {
            return completedFuture(new Claim(List.of(), 0, null));
        }
        Request request = asked.target() == null ? asked : withTargetPartition(asked, letters.get(0).copy().key());
        if (request.action() == FinishAction.DELETE || request.action() == FinishAction.MOVE) {
            return finishInQueue(request, letters).thenApply(claim -> requireFinished(request, letters.get(0).offset(), claim));
        }
        return request.group().equals(request.source().topic()) ? finishInQueue(request, letters)
                : inTurn(MarkFinisher.transactionalId(request), () -> new MarkFinisher(environment).finish(request, letters));
    }

    private static void validate(Request request, List<Letter> letters) {
        boolean copies = request.action() == FinishAction.MOVE || request.action() == FinishAction.REPLAY;
        if (request.action() == null || copies != (request.target() != null)) {
            throw new InvalidRequestException("The action is unknown, or does not fit the target");
        }
        if (letters.size() > DeadLetterBatch.MAX_LETTERS) {
            throw new InvalidRequestException("A batch has at most " + DeadLetterBatch.MAX_LETTERS + " records, not " + letters.size());
        }
        long previous = -1;
        for (Letter letter : letters) {
            if (letter.from() <= previous || letter.offset() < letter.from() || letter.end() <= letter.offset()) {
                throw new InvalidRequestException("Offset " + letter.offset() + " is negative, out of order, or outside its own range");
            }
            previous = letter.offset();
        }
    }

    /** Chooses like Kafka's producer if the request names no partition, or one that no longer exists. */
    private Request withTargetPartition(Request request, byte[] key) {
        TopicImage target = environment.router().topic(request.target());
        if (request.action() == FinishAction.MOVE) {
            requireOtherQueue(environment.router().topic(request.source().topic()), target);
            Map<String, String> configs = environment.router().image().groupConfigs().getOrDefault(request.group(), Map.of());
            if (target.name().equals(configs.getOrDefault(ShareGroupOperations.DEAD_LETTER_TOPIC, "").trim())) {
                throw new InvalidRequestException(target.name() + " is the group's dead-letter topic. Move the record to the dead letters "
                        + "instead, so that it can be replayed");
            }
        }
        int partitions = target.partitions().size();
        int partition = request.targetPartition();
        if (partition < 0 || partition >= partitions) {
            partition = key == null ? ThreadLocalRandom.current().nextInt(partitions) : Utils.toPositive(Utils.murmur2(key)) % partitions;
        }
        return new Request(request.action(), request.group(), request.source(), target.name(), partition);
    }

    private static void requireOtherQueue(TopicImage source, TopicImage target) {
        if (source.name().equals(target.name())) {
            throw new InvalidRequestException("The record is already in " + target.name() + ". Choose another queue");
        }
        DestinationKind kind = DestinationKind.of(target.configs());
        boolean needsJmsQueue = DestinationKind.of(source.configs()) != DestinationKind.UNMARKED || kind == DestinationKind.TOPIC;
        if (needsJmsQueue && kind != DestinationKind.QUEUE) {
            throw new InvalidRequestException(target.name() + " is not a JMS queue, so it would not keep the message for a receiver. Choose a queue");
        }
    }

    private CompletableFuture<Claim> finishInQueue(Request request, List<Letter> letters) {
        return inTurn(QueueFinisher.transactionalId(request), () -> new QueueFinisher(environment).finish(request, letters));
    }

    private static Claim requireFinished(Request request, long offset, Claim claim) {
        if (claim.offsets().isEmpty()) {
            throw new InvalidRecordStateException(claim.refusal() != null ? claim.refusal()
                    : "Offset " + offset + " of " + request.source() + " in share group " + request.group() + " is not an unfinished record");
        }
        return claim;
    }

    private CompletableFuture<Claim> inTurn(String transactionalId, Supplier<CompletableFuture<Claim>> work) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        CompletableFuture<Void> previous = turns.put(transactionalId, ended);
        return (previous == null ? completedFuture(null) : previous).thenComposeAsync(turn -> work.get(), environment.executor())
                .whenComplete((claim, failure) -> {
                    turns.remove(transactionalId, ended);
                    ended.complete(null);
                });
    }
}
