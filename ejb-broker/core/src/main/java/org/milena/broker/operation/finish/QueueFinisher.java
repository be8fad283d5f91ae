package org.milena.broker.operation.finish;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.milena.broker.operation.routing.RequestRouter.STEP;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.milena.broker.api.operation.DeadLetterBatch.Letter;
import org.milena.broker.cluster.Feature;
import org.milena.broker.handler.queue.QueueBrowsers;
import org.milena.broker.operation.finish.FinishMessages.Request;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.share.QueueBrowser;
import org.milena.broker.share.QueueBrowser.Claim;
import org.milena.protocol.message.CatalogAction;
import org.milena.protocol.message.FinishAction;
import org.milena.protocol.message.JmsCatalogRequestData;
import org.milena.protocol.message.JmsCatalogResponseData;

/** Finishes records in a share group, at the leader of their partition. Records that are copied are locked first, so no member gets them. */
record QueueFinisher(FinishEnvironment environment) {

    /** Locked records, and the share-partition that has the locks. */
    private record Locks(QueueBrowser browser, Claim claim) {
    }

    static String transactionalId(Request request) {
        return "_milena-move-" + request.source();
    }

    CompletableFuture<Claim> finish(Request request, List<Letter> letters) {
        environment.browsers().features().require(Feature.FINISH_RECORDS, "Deleting or moving a record");
        List<Long> offsets = letters.stream().map(Letter::offset).toList();
        if (request.target() == null) {
            return browse(request, browser -> browser.delete(offsets));
        }
        return browse(request, browser -> browser.lock(offsets).thenApply(claim -> new Locks(browser, claim))).thenCompose(locks ->
                locks.claim.offsets().isEmpty() ? completedFuture(locks.claim) : move(request, letters, locks).thenApply(moved -> locks.claim));
    }

    private CompletableFuture<Void> move(Request request, List<Letter> letters, Locks locks) {
        List<Long> offsets = locks.claim.offsets();
        return CopyTransaction.run(environment, transactionalId(request), transaction -> transaction.copy(request, letters, offsets)
                        .thenCompose(copied -> transaction.accept(locks.browser, offsets)))
                .whenComplete((done, failure) -> locks.browser.unlock(offsets))
                .thenCompose(committed -> settle(locks));
    }

    /** Waits until the leader knows of the commit, so that the next list omits the records. The future does not fail. */
    private CompletableFuture<Void> settle(Locks locks) {
        return environment.retry(() -> locks.browser.isPending(locks.claim.offsets()) ? failedFuture(Errors.CONCURRENT_TRANSACTIONS.exception())
                : completedFuture(null)).handle((done, ignored) -> null);
    }

    /** A dead-letter queue that no JMS client has used has no group yet, and a partition that was added later has no start offset. */
    private <T> CompletableFuture<T> browse(Request request, Function<QueueBrowser, CompletableFuture<T>> use) {
        QueueBrowsers browsers = environment.browsers();
        Supplier<CompletableFuture<T>> attempt = () -> browsers.with(request.group(), request.source(), use);
        return attempt.get().exceptionallyCompose(failure -> {
            Errors error = Errors.forException(failure);
            boolean isUnused = error == Errors.GROUP_ID_NOT_FOUND || error == Errors.RESOURCE_NOT_FOUND;
            boolean isDeadLetterQueue = request.action() == FinishAction.DISCARD || request.action() == FinishAction.REPLAY;
            return !isUnused || !isDeadLetterQueue ? failedFuture(failure) : setUpQueue(request.source().topic())
                    .thenCompose(ready -> browsers.start(request.group(), request.source())).thenCompose(started -> attempt.get());
        });
    }

    /** Does what the queue's first sender would. Fails with InconsistentGroupProtocolException if another kind of group has the queue's name. */
    private CompletableFuture<Void> setUpQueue(String topic) {
        RequestRouter router = environment.router();
        JmsCatalogRequestData request =
                CatalogAction.SEND_TO_QUEUE.request(topic, "");
        return environment.retry(() -> router.coordinatorId(STEP, CoordinatorType.GROUP, topic)
                .thenCompose(coordinator -> router.broker(coordinator).send(STEP, request, JmsCatalogResponseData.class)).thenAccept(response -> {
                    Errors error = Errors.forCode(response.errorCode());
                    Errors reported = error == Errors.INVALID_TOPIC_EXCEPTION ? Errors.INCONSISTENT_GROUP_PROTOCOL : error;
                    Failures.check(reported.code(), response.errorMessage());
                }));
    }
}
