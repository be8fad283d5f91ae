package org.milena.web.rest;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.web.rest.view.SentRecordView;

/** Produces records one at a time, to preserve their order. Stops at the first failure; the error response then lists the records already sent. */
final class SequentialSender {

    private final RecordOperations records;
    private final Caller caller;
    private final String topic;
    private final List<NewRecord> toSend;
    private final Executor executor;
    private final List<SentRecordView> sent = new ArrayList<>();

    SequentialSender(RecordOperations records, Caller caller, String topic, List<NewRecord> toSend, Executor executor) {
        this.records = records;
        this.caller = caller;
        this.topic = topic;
        this.toSend = toSend;
        this.executor = executor;
    }

    CompletionStage<List<SentRecordView>> send() {
        if (sent.size() == toSend.size()) {
            return CompletableFuture.completedStage(sent);
        }
        return records.send(caller, topic, toSend.get(sent.size())).handleAsync((done, failure) -> {
            if (failure != null) {
                throw new ProblemException(Problems.of(failure).orElseThrow(() -> new IllegalStateException(failure)).withSent(sent));
            }
            sent.add(SentRecordView.of(done));
            return done;
        }, executor).thenCompose(done -> send());
    }
}
