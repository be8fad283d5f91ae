package org.milena.web.rest;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.QueueStatus;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.ShareGroupOperations.Status;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.web.login.CurrentUser;
import org.milena.web.rest.view.Listed;
import org.milena.web.rest.view.NewShareGroupInput;
import org.milena.web.rest.view.OffsetsView;
import org.milena.web.rest.view.RecordMoveInput;
import org.milena.web.rest.view.SettingView;
import org.milena.web.rest.view.SettingsInput;
import org.milena.web.rest.view.ShareGroupView;
import org.milena.web.rest.view.UnfinishedRecordsView;
import org.milena.web.rest.view.UnfinishedRecordsView.EarlyDeliveryView;

/** What only share groups have: deliveries, unfinished records and configs. {@link GroupResource} lists, resets and deletes them. */
@Path("share-groups")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public class ShareGroupResource {

    private static final String RECORDS = "{group}/topics/{topic}/partitions/{partition}/records";
    private static final int DEFAULT_RECORDS = 100;
    private static final int MAX_RECORDS = 1_000;

    @EJB
    private ShareGroupOperations shares;

    @EJB
    private GroupOperations groups;

    @EJB
    private TopicOperations topics;

    @Inject
    private CurrentUser me;

    @Inject
    private Replies replies;

    @POST
    public CompletionStage<OffsetsView> create(NewShareGroupInput group) {
        Caller caller = me.caller();
        return replies.respond(new OffsetChanges(groups, topics, caller, group.name()).plan(group.offsets()).thenCompose(plan ->
                OffsetChanges.apply(plan, offsets -> shares.create(caller, group.name(), offsets).thenApply(created -> 0))),
                ShareGroupResource::created);
    }

    private static OffsetsView created(OffsetsView result) {
        if (!result.changed()) {
            throw new ProblemException(Problem.of(400, "The group was not created, because the target gives no partition an offset. If it is "
                    + "likeGroup, check that group's name and its committed offsets"));
        }
        return result;
    }

    @GET
    @Path("{group}")
    public CompletionStage<ShareGroupView> get(@PathParam("group") String group) {
        Caller caller = me.caller();
        return replies.respond(groups.describe(caller, group).thenCompose(description -> {
            if (!description.type().equals(ShareGroupOperations.TYPE)) {
                throw new ProblemException(Problem.of(404, "Group " + group + " is a consumer group, not a share group"));
            }
            CompletionStage<List<Status>> status = shares.status(caller, List.of(group));
            CompletionStage<QueueStatus> queue = shares.queueStatus(caller, group);
            return groups.progressOfAllPartitions(caller, group).thenCompose(progress ->
                    status.thenCombine(queue, (deliveries, waiting) -> ShareGroupView.of(description, progress, deliveries.get(0), waiting)));
        }), Function.identity());
    }

    @GET
    @Path(RECORDS)
    public CompletionStage<UnfinishedRecordsView> records(@PathParam("group") String group, @PathParam("topic") String topic,
                                                          @PathParam("partition") String partition, @QueryParam("offset") String offset,
                                                          @QueryParam("limit") String limit) {
        return replies.respond(shares.unfinishedRecords(me.caller(), group, partition(topic, partition), offset(offset),
                Parameters.number("limit", limit, DEFAULT_RECORDS, 1, MAX_RECORDS)), UnfinishedRecordsView::of);
    }

    @POST
    @Path(RECORDS + "/{offset}/delivery")
    public CompletionStage<EarlyDeliveryView> deliverNow(@PathParam("group") String group, @PathParam("topic") String topic,
                                                         @PathParam("partition") String partition, @PathParam("offset") String offset) {
        return replies.respond(shares.deliverNow(me.caller(), group, partition(topic, partition), offset(offset)), EarlyDeliveryView::new);
    }

    @POST
    @Path(RECORDS + "/{offset}/dead-letter")
    public CompletionStage<Void> moveToDeadLetters(@PathParam("group") String group, @PathParam("topic") String topic,
                                                   @PathParam("partition") String partition, @PathParam("offset") String offset) {
        return replies.respond(shares.moveToDeadLetters(me.caller(), group, partition(topic, partition), offset(offset)), Function.identity());
    }

    @POST
    @Path(RECORDS + "/{offset}/move")
    public CompletionStage<Void> moveRecord(@PathParam("group") String group, @PathParam("topic") String topic,
                                            @PathParam("partition") String partition, @PathParam("offset") String offset, RecordMoveInput move) {
        return replies.respond(shares.moveRecord(me.caller(), group, partition(topic, partition), offset(offset), move.target()),
                Function.identity());
    }

    @DELETE
    @Path(RECORDS + "/{offset}")
    public CompletionStage<Void> deleteRecord(@PathParam("group") String group, @PathParam("topic") String topic,
                                              @PathParam("partition") String partition, @PathParam("offset") String offset) {
        return replies.respond(shares.deleteRecord(me.caller(), group, partition(topic, partition), offset(offset)), Function.identity());
    }

    private static PartitionName partition(String topic, String partition) {
        return new PartitionName(topic, Parameters.number("partition", partition, 0, 0, Integer.MAX_VALUE));
    }

    private static long offset(String text) {
        return Parameters.number("offset", text, 0, 0, Long.MAX_VALUE);
    }

    @GET
    @Path("{group}/settings")
    public CompletionStage<Listed<SettingView>> settings(@PathParam("group") String group) {
        return replies.respond(shares.settings(me.caller(), group), settings -> Listed.unpaged(settings.stream().map(SettingView::of).toList()));
    }

    @PATCH
    @Path("{group}/settings")
    public CompletionStage<Void> alterSettings(@PathParam("group") String group, SettingsInput changes) {
        return replies.respond(shares.alterSettings(me.caller(), group, changes.settings()), Function.identity());
    }
}
