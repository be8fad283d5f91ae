package org.milena.web.rest;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.records.TopicReader;
import org.milena.web.login.CurrentUser;
import org.milena.web.messages.MessageSchemas;
import org.milena.web.rest.json.InvalidFieldException;
import org.milena.web.rest.view.Listed;
import org.milena.web.rest.view.RecordPageView;
import org.milena.web.rest.view.RecordsInput;
import org.milena.web.rest.view.RemainderView;
import org.milena.web.rest.view.SchemaDecoder;
import org.milena.web.rest.view.SchemaEncoder;
import org.milena.web.rest.view.SentRecordView;

/** Fetches, produces and deletes the records of a topic. */
@Path("topics/{topic}/records")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public class RecordResource {

    @EJB
    private RecordOperations records;

    @EJB
    private TopicOperations topics;

    @Inject
    private CurrentUser me;

    @Inject
    private Replies replies;

    @Inject
    private MessageSchemas schemas;

    /**
     * Fetches the records that {@link RecordSelection} describes. By default, the fetch begins at the log start offset.
     *
     * @param committed whether to read like a {@code read_committed} consumer; true by default
     */
    @GET
    public CompletionStage<RecordPageView> fetch(@PathParam("topic") String topic, @BeanParam RecordSelection selection,
                                                 @BeanParam FormatParameters formats,
                                                 @QueryParam("committed") String committed) {
        TopicReader reader = new TopicReader(topics, records, me.caller(), topic, Parameters.bool("committed", committed, true));
        return replies.respond(selection.read(reader, replies.executor()), formats.toPageView(new SchemaDecoder(schemas.reader().forTopic(topic))));
    }

    @POST
    public CompletionStage<Listed<SentRecordView>> send(@PathParam("topic") String topic, @BeanParam FormatParameters formats, RecordsInput input) {
        SchemaEncoder encoder = new SchemaEncoder(topic, schemas::forProducing);
        List<NewRecord> contents = new ArrayList<>();
        for (int i = 0; i < input.records().size(); i++) {
            contents.add(formats.toNewRecord("records[" + i + "]", input.records().get(i), encoder));
        }
        return replies.respond(new SequentialSender(records, me.caller(), topic, contents, replies.executor()).send(), Listed::unpaged);
    }

    /**
     * Deletes the oldest records. Exactly one bound must be specified.
     *
     * @param beforeOffset requires {@code partition}
     * @param beforeTime   applies to {@code partition}, or to all partitions if that is absent
     * @param all          deletes every record
     */
    @DELETE
    public CompletionStage<Listed<RemainderView>> delete(@PathParam("topic") String topic, @QueryParam("partition") String partition,
                                                       @QueryParam("beforeOffset") String beforeOffset, @QueryParam("beforeTime") String beforeTime,
                                                       @QueryParam("all") String all) {
        Caller caller = me.caller();
        Integer selected = RecordSelection.parsePartition(partition);
        Instant time = Parameters.parseTimestamp("beforeTime", beforeTime);
        Function<Integer, CompletionStage<Long>> cutoffOffset;
        if (beforeOffset != null && time == null && all == null) {
            if (selected == null) {
                throw new InvalidFieldException("partition", "is required with beforeOffset");
            }
            long offset = Parameters.number("beforeOffset", beforeOffset, 0, 0, Long.MAX_VALUE);
            cutoffOffset = index -> CompletableFuture.completedStage(offset);
        } else if (time != null && beforeOffset == null && all == null) {
            cutoffOffset = index -> records.offsetAt(caller, topic, index, time);
        } else if (beforeOffset == null && time == null && Parameters.bool("all", all, false)) {
            cutoffOffset = index -> CompletableFuture.completedStage(-1L); // -1 makes deleteBefore delete all records
        } else {
            throw new InvalidFieldException("beforeOffset", "or beforeTime or all=true is required: specify exactly one of them");
        }
        // The reader only lists the partitions, so its isolation level (the last argument) has no effect.
        TopicReader reader = new TopicReader(topics, records, caller, topic, false);
        return replies.respond(RecordSelection.selectedPartitions(reader, selected)
                .thenCompose(partitions -> Stages.all(partitions, index -> cutoffOffset.apply(index)
                .thenCompose(offset -> records.deleteBefore(caller, topic, index, offset)).thenApply(first -> new RemainderView(index, first)))),
                Listed::unpaged);
    }
}
