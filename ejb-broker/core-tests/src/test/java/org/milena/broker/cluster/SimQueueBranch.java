package org.milena.broker.cluster;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.cluster.ReferenceQueue.Moment;
import org.milena.broker.handler.transaction.BranchMessages;
import org.milena.broker.transaction.BranchContent;
import org.milena.broker.transaction.BranchId;
import org.milena.broker.transaction.BranchRequest;
import org.milena.broker.transaction.XaAnswer;
import org.milena.protocol.message.BranchAction;
import org.milena.protocol.message.TxnShareAcknowledgeRequestData;
import org.milena.protocol.message.TxnShareAcknowledgeRequestData.AcceptedRange;
import org.milena.protocol.message.TxnShareAcknowledgeResponseData;
import org.milena.protocol.message.XaBranchesResponseData;

/**
 * The connector and the transaction manager of one share consumer: it accepts records in an XA branch, prepares it, and sometimes leaves it in doubt
 * for longer than a lock lasts. A decision is repeated until it is confirmed. The branch of a member that follows its keys has the leader await
 * the member's report of a rollback.
 */
final class SimQueueBranch {

    private enum Step { IDLE, INIT, ACKNOWLEDGE, PREPARE, IN_DOUBT, COMMIT, ROLLBACK }

    private static final long LEADER_CHANGE_NANOS = 6_000_000_000L;

    private final SimQueue queue;
    private final Random random;
    private final String memberId;
    /** Null unless the member follows its keys. */
    private final Runnable onRollback;
    private Step step = Step.IDLE;
    private boolean waiting;
    private long producerId = -1;
    private short epoch;
    private int number;
    private SimNode leader;
    private TopicPartition partition;
    private List<Long> offsets;
    private Map<Long, Integer> deliveryCounts;
    private Object term;
    private int backoffMs;
    private Moment begun;
    private long decideAtNanos;
    private boolean outlastsLeader;

    SimQueueBranch(SimQueue queue, String memberId, Runnable onRollback) {
        this.onRollback = onRollback;
        this.queue = queue;
        this.random = queue.random;
        this.memberId = memberId;
    }

    void begin(SimNode from, TopicPartition of, List<Long> acquired, Map<Long, Integer> counts, Object acquiredIn) {
        leader = from;
        partition = of;
        offsets = acquired;
        deliveryCounts = counts;
        term = acquiredIn;
        backoffMs = random.nextInt(random.nextBoolean() ? 300 : 3_000);
        begun = queue.of(of).now();
        number++;
        step = producerId < 0 ? Step.INIT : Step.ACKNOWLEDGE;
        poll();
    }

    /** Sends the next request unless one is in flight, and returns false if there is no branch. */
    boolean poll() {
        if (!waiting) {
            switch (step) {
                case IDLE -> { }
                case INIT -> init();
                case ACKNOWLEDGE -> acknowledge();
                case PREPARE -> send(BranchAction.PREPARE, this::voted);
                case IN_DOUBT -> decide();
                case COMMIT -> send(BranchAction.COMMIT, this::ended);
                case ROLLBACK -> send(BranchAction.ROLLBACK, this::ended);
            }
        }
        return step != Step.IDLE;
    }

    private void init() {
        InitProducerIdRequestData request = new InitProducerIdRequestData().setTransactionalId(memberId).setTransactionTimeoutMs(8_000);
        waiting = true;
        queue.client.send(queue.client.leader(SimClient.TRANSACTIONS), 5, () -> request, InitProducerIdResponseData.class, response -> {
            waiting = false;
            if (response.errorCode() == Errors.NONE.code()) {
                producerId = response.producerId();
                epoch = response.producerEpoch();
                step = Step.ACKNOWLEDGE;
            }
        }, () -> waiting = false);
    }

    private void acknowledge() {
        TxnShareAcknowledgeRequestData request = new TxnShareAcknowledgeRequestData().setAwaitRelease(onRollback != null)
                .setTransactionalId(memberId).setProducerId(producerId).setProducerEpoch(epoch)
                .setGroupId(SimQueue.GROUP).setMemberId(memberId).setTopicId(queue.topicId)
                .setPartition(partition.partition()).setBackoffMs(backoffMs);
        request.setRanges(offsets.stream()
                .map(offset -> new AcceptedRange().setFirstOffset(offset).setLastOffset(offset)).toList());
        queue.of(partition).add(offsets, ReferenceQueue::releasing);
        waiting = true;
        queue.client.send(leader, request.awaitRelease() ? 1 : 0, request, TxnShareAcknowledgeResponseData.class,
                response -> acknowledged(Errors.forCode(response.errorCode())), () -> acknowledged(Errors.NETWORK_EXCEPTION));
    }

    private void acknowledged(Errors error) {
        waiting = false;
        if (error == Errors.NONE) {
            expectBackoffAfterRollback();
            step = random.nextInt(8) == 0 ? Step.ROLLBACK : Step.PREPARE;
            poll();
        } else if (!(error.exception() instanceof RetriableException) || random.nextInt(3) == 0) {
            step = Step.ROLLBACK;
        }
    }

    /** The member's backoff is stored when its leader sees the rollback, so a leader that takes over earlier does not know it. */
    private void expectBackoffAfterRollback() {
        Map<Long, Integer> counts = deliveryCounts;
        int pauseMs = backoffMs;
        Object heldIn = term;
        Moment sent = begun;
        if (heldIn != null) {
            queue.of(partition).add(offsets, (model, offset, now) -> model.released(offset, counts.get(offset), pauseMs, heldIn, sent, now));
        }
    }

    private void voted(XaAnswer vote) {
        if (vote == XaAnswer.OK) {
            queue.of(partition).add(offsets, ReferenceQueue::prepared);
            decideAtNanos = queue.nanoTime() + (random.nextInt(6) == 0 ? 3_000_000L * SimQueueOptions.LOCK_MS : 0);
            outlastsLeader = onRollback != null && offsets.size() > 1 && queue.maybeHang(leader);
            decideAtNanos += outlastsLeader ? LEADER_CHANGE_NANOS : 0;
            step = Step.IN_DOUBT;
        } else if (vote != XaAnswer.UNAVAILABLE || random.nextBoolean()) {
            step = Step.ROLLBACK;
        }
    }

    private void decide() {
        if (queue.isDraining() || queue.nanoTime() >= decideAtNanos) {
            boolean commit = queue.isDraining() || random.nextInt(4) > (outlastsLeader ? 2 : 0);
            queue.of(partition).add(offsets,
                    commit ? (model, offset, now) -> model.accepting(offset) : (model, offset, now) -> model.rollingBack(offset));
            queue.count(commit ? "XA commits" : "XA rollbacks after prepare");
            if (commit) {
                queue.history.transactions.onCommitRequested(producerId, epoch, -1);
            }
            step = commit ? Step.COMMIT : Step.ROLLBACK;
            poll();
        }
    }

    private void ended(XaAnswer answer) {
        if (answer == XaAnswer.UNAVAILABLE) {
            return;
        }
        if (step == Step.COMMIT) {
            queue.history.checkLater(() -> Invariant.XA.check(answer == XaAnswer.OK, () -> "the commit of a prepared branch returned " + answer));
            queue.of(partition).add(offsets, ReferenceQueue::finished);
            epoch++;
        } else {
            producerId = -1;
            if (onRollback != null) {
                onRollback.run();
            }
        }
        step = Step.IDLE;
    }

    private void send(BranchAction action, Consumer<XaAnswer> responded) {
        BranchRequest branch = new BranchRequest(memberId, producerId, epoch, new BranchId(1, Utils.utf8(memberId + number), new byte[0]), "server");
        Set<BranchContent> content = action != BranchAction.PREPARE ? Set.of()
                : offsets.stream().map(offset -> new BranchContent.Offset(SimQueue.GROUP, partition, offset)).collect(Collectors.toSet());
        waiting = true;
        boolean isEarly = action == BranchAction.PREPARE && number % 2 == 0;
        queue.client.send(queue.client.leader(SimClient.TRANSACTIONS), 1,
                BranchMessages.request(action, "server", List.of(branch), content).setSingleBatches(isEarly), XaBranchesResponseData.class,
                response -> {
                    waiting = false;
                    responded.accept(SimBranch.answer(response));
                }, () -> waiting = false);
    }
}
