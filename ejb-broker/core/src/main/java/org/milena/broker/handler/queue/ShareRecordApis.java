package org.milena.broker.handler.queue;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.handler.AccessCheck;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.handler.audit.Changes;
import org.milena.broker.handler.audit.RequestedChange;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.AlterShareRecordRequestData;
import org.milena.protocol.message.AlterShareRecordResponseData;
import org.milena.protocol.message.KeyWait;
import org.milena.protocol.message.ListShareRecordsRequestData;
import org.milena.protocol.message.ListShareRecordsResponseData;
import org.milena.protocol.message.MessageLimits;
import org.milena.protocol.message.Ordinals;
import org.milena.protocol.message.ShareRecordAction;

/**
 * ListShareRecords and AlterShareRecord. Listing shows keys, so it needs READ on the topic besides DESCRIBE on the group. Altering a record needs
 * the rights of an offset reset, and moving it also needs WRITE on the group's dead-letter topic.
 */
public final class ShareRecordApis {

    private static final Logger LOG = System.getLogger(ShareRecordApis.class.getName());

    private final QueueBrowsers browsers;

    private ShareRecordApis(QueueBrowsers browsers) {
        this.browsers = browsers;
    }

    public static void register(ApiRegistry registry, QueueBrowsers browsers) {
        ShareRecordApis apis = new ShareRecordApis(browsers);
        registry.register(apis.listApi()).register(apis.alterApi());
    }

    private Api<ListShareRecordsRequestData, ListShareRecordsResponseData> listApi() {
        return new Api<>(ApiSpec.of(PrivateApiKey.LIST_SHARE_RECORDS),
                Routing.leader(ShareRecordApis::partition),
                AccessRule.of(ShareRecordApis::authorizeList),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                (context, request) -> reply(context, request, list(request), ShareRecordMessages::listFailure));
    }

    private Api<AlterShareRecordRequestData, AlterShareRecordResponseData> alterApi() {
        return new Api<>(ApiSpec.of(PrivateApiKey.ALTER_SHARE_RECORD),
                Routing.leader(ShareRecordApis::partition),
                AccessRule.of(this::authorizeAlter),
                ResponseFilter.none(),
                Audit.always(ShareRecordApis::changes, (response, results) -> results.others(response.errorCode())),
                Throttling.REQUEST,
                (context, request) -> reply(context, request, alter(request), ShareRecordMessages::alterFailure));
    }

    private static void authorizeList(ListShareRecordsRequestData request, AccessCheck<ListShareRecordsResponseData> check) {
        check.refuseWith(ShareRecordMessages::listFailure);
        check.require(Operation.DESCRIBE, Resource.group(request.groupId()));
        check.require(Operation.READ, Resource.topic(request.topic()));
    }

    private void authorizeAlter(AlterShareRecordRequestData request, AccessCheck<AlterShareRecordResponseData> check) {
        check.refuseWith(ShareRecordMessages::alterFailure);
        check.require(Operation.READ, Resource.group(request.groupId()));
        check.require(Operation.ALTER_OFFSETS, Resource.topic(request.topic()));
        if (action(request) == ShareRecordAction.MOVE_TO_DEAD_LETTERS) {
            String deadLetterTopic = browsers.partitions().configOf(request.groupId()).get().deadLetterTopic();
            if (deadLetterTopic != null) {
                check.require(Operation.WRITE, Resource.topic(deadLetterTopic));
            }
        }
    }

    private static void changes(AlterShareRecordRequestData request, Changes changes) {
        ShareRecordAction action = action(request);
        String change = action == null ? "unknown action" : action == ShareRecordAction.DELIVER_NOW ? "deliver now" : "move to the dead-letter topic";
        changes.add(partition(request) + " offset " + request.offset(),
                RequestedChange.withinGroup(request.groupId(), request.topic(), " of group " + request.groupId() + ": " + change, change));
    }

    private CompletableFuture<ListShareRecordsResponseData> list(ListShareRecordsRequestData request) {
        long fromOffset = request.fromOffset();
        int maxRecords = Math.min(request.maxRecords(), MessageLimits.LISTED_RECORDS);
        if (fromOffset < 0 || maxRecords < 1) {
            return invalid("The first offset must not be negative, and the number of records must be at least 1");
        }
        return browsers.with(request.groupId(), partition(request), browser -> browser.list(fromOffset, maxRecords))
                .thenApply(ShareRecordMessages::listResponse);
    }

    private CompletableFuture<AlterShareRecordResponseData> alter(AlterShareRecordRequestData request) {
        long offset = request.offset();
        ShareRecordAction action = action(request);
        if (offset < 0 || action == null) {
            return invalid(action == null ? "The action is unknown" : "The offset must not be negative, but is " + offset);
        }
        return browsers.with(request.groupId(), partition(request), browser -> action == ShareRecordAction.DELIVER_NOW
                ? browser.deliverNow(offset).thenCompose(durable -> browser.keyWait(offset))
                : browser.moveToDeadLetters(offset).thenApply(moved -> KeyWait.NO))
                .thenApply(keyWait -> new AlterShareRecordResponseData().setKeyWait((byte) keyWait.ordinal()));
    }

    private static TopicPartition partition(ListShareRecordsRequestData request) {
        return new TopicPartition(request.topic(), request.partition());
    }

    private static TopicPartition partition(AlterShareRecordRequestData request) {
        return new TopicPartition(request.topic(), request.partition());
    }

    /** Null if the action is unknown. */
    private static ShareRecordAction action(AlterShareRecordRequestData request) {
        return Ordinals.find(ShareRecordAction.values(), request.action());
    }

    private static <R> CompletableFuture<R> invalid(String reason) {
        return CompletableFuture.failedFuture(new InvalidRequestException(reason));
    }

    private static <R extends ApiMessage> void reply(RequestContext context, ApiMessage request, CompletableFuture<R> response,
                                                     Function<Throwable, R> errorResponse) {
        response.exceptionally(failure -> {
            if (!(Errors.maybeUnwrapException(failure) instanceof ApiException)) {
                LOG.log(Level.ERROR, request + " failed", failure);
            }
            return errorResponse.apply(failure);
        }).thenAccept(context::reply);
    }
}
