package org.milena.web.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.RecordOperations.SentRecord;
import org.milena.web.rest.view.SentRecordView;

/** Sending several records with one request. */
class RecordSendingTest {

    private static final Caller CALLER = new Caller("kim", Caller.Origin.REST, null);

    private final RecordOperations broker = (RecordOperations) Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[] {RecordOperations.class}, (proxy, method, arguments) -> append((NewRecord) arguments[2]));
    private long logEndOffset;

    /** Accepts values of one byte. */
    private CompletionStage<SentRecord> append(NewRecord content) {
        return content.value().length > 1
                ? CompletableFuture.failedStage(new OperationException(10, "MESSAGE_TOO_LARGE", false, "The record can't be sent: it is too large"))
                : CompletableFuture.completedStage(new SentRecord(0, logEndOffset++));
    }

    @Test
    void sendsInOrderAndTellsWhatWasSentWhenOneFails() {
        List<NewRecord> records = IntStream.of(1, 1, 2, 1).mapToObj(bytes -> new NewRecord(-1, null, null, new byte[bytes], List.of())).toList();
        assertThat(new SequentialSender(broker, CALLER, "topic", records.subList(0, 2), Runnable::run).send().toCompletableFuture().join())
                .containsExactly(new SentRecordView(0, 0), new SentRecordView(0, 1));
        assertThatThrownBy(() -> new SequentialSender(broker, CALLER, "topic", records, Runnable::run).send().toCompletableFuture().join())
                .isInstanceOfSatisfying(CompletionException.class, failed -> {
                    Problem problem = Problems.of(failed).orElseThrow();
                    assertThat(problem.status()).isEqualTo(413);
                    assertThat(problem.error()).hasValue("MESSAGE_TOO_LARGE");
                    assertThat(problem.sent()).hasValue(List.of(new SentRecordView(0, 2), new SentRecordView(0, 3)));
                });
    }
}
