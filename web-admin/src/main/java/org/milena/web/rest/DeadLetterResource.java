package org.milena.web.rest;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.records.content.ContentReader;
import org.milena.web.deadletters.DeadLetterCounts;
import org.milena.web.deadletters.DeadLetterReader;
import org.milena.web.deadletters.LetterCursor;
import org.milena.web.deadletters.LetterFilter;
import org.milena.web.deadletters.LetterJob;
import org.milena.web.deadletters.LetterLog;
import org.milena.web.login.CurrentUser;
import org.milena.web.messages.MessageSchemas;
import org.milena.web.rest.view.DeadLetterPageView;
import org.milena.web.rest.view.DeadLetterPageView.DeadLetterView;
import org.milena.web.rest.view.DeadLetterResultView;
import org.milena.web.rest.view.DeadLetterSelectionInput;
import org.milena.web.rest.view.DeadLetterTopicView;
import org.milena.web.rest.view.DeadLetterTopicsView;
import org.milena.web.rest.view.RecordView;
import org.milena.web.rest.view.SchemaDecoder;

/** Counts, lists, replays and discards dead letters. The work blocks, so it runs on the executor of {@link Replies}. */
@Path("dead-letters")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public class DeadLetterResource {

    /** Proxies end a request after 30 seconds or a minute, and the client would not learn what was done. */
    private static final long JOB_NANOS = TimeUnit.SECONDS.toNanos(15);

    @Inject
    private DeadLetterCounts counts;

    @Inject
    private MessageSchemas schemas;

    @Inject
    private CurrentUser me;

    @Inject
    private Replies replies;

    @GET
    public CompletionStage<DeadLetterTopicsView> list() {
        Caller caller = me.caller();
        NameLimits limits = me.limits();
        return run(() -> DeadLetterTopicsView.of(counts.totals(caller, limits), limits));
    }

    @GET
    @Path("{topic}")
    public CompletionStage<DeadLetterTopicView> get(@PathParam("topic") String topic, @QueryParam("group") String group) {
        Caller caller = me.caller();
        return run(() -> DeadLetterTopicView.of(topic, counts.current(open(caller, topic)), new LetterFilter(group, "", "")));
    }

    @GET
    @Path("{topic}/records")
    public CompletionStage<DeadLetterPageView> records(@PathParam("topic") String topic, @BeanParam DeadLetterParameters parameters,
                                                       @BeanParam FormatParameters formats) {
        Caller caller = me.caller();
        LetterFilter filter = parameters.filter();
        boolean includeClosed = parameters.includesClosed();
        LetterCursor from = parameters.from();
        int limit = parameters.limit();
        ContentReader content = schemas.reader().forTopic(topic);
        BiFunction<Integer, StoredRecord, RecordView> toView = formats.toRecordView(new SchemaDecoder(content));
        return run(() -> {
            LetterLog log = open(caller, topic);
            DeadLetterReader reader = new DeadLetterReader(log, counts.current(log), content);
            DeadLetterReader.LetterPage page = reader.read(filter, includeClosed, from, limit);
            List<DeadLetterView> items = page.letters().stream()
                    .map(letter -> DeadLetterView.of(letter, toView.apply(letter.partition(), letter.record()))).toList();
            return DeadLetterPageView.of(items, page.next(), reader.count(filter), log);
        });
    }

    private LetterLog open(Caller caller, String topic) {
        return new LetterLog(counts.sources(), caller, topic).requireReadable();
    }

    @POST
    @Path("{topic}/replay")
    public CompletionStage<DeadLetterResultView> replay(@PathParam("topic") String topic, DeadLetterSelectionInput selection) {
        return close(topic, LetterJob.Action.REPLAY, selection);
    }

    @POST
    @Path("{topic}/discard")
    public CompletionStage<DeadLetterResultView> discard(@PathParam("topic") String topic, DeadLetterSelectionInput selection) {
        return close(topic, LetterJob.Action.DISCARD, selection);
    }

    /** A failure is an error response only if nothing has changed. Otherwise the client needs the counts. */
    private CompletionStage<DeadLetterResultView> close(String topic, LetterJob.Action action, DeadLetterSelectionInput selection) {
        LetterJob job = new LetterJob(counts.sources(), me.caller(), topic, action, selection.toSelection(), schemas.reader().forTopic(topic));
        long startNanos = System.nanoTime();
        return run(() -> {
            job.runUntil(() -> System.nanoTime() - startNanos > JOB_NANOS);
            LetterJob.Report report = job.report();
            if (report.state() == LetterJob.State.FAILED && report.closed() + report.undecided() == 0) {
                throw job.failure().orElseThrow();
            }
            return DeadLetterResultView.of(job);
        });
    }

    private <T> CompletionStage<T> run(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, replies.executor());
    }
}
