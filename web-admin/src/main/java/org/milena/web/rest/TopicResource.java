package org.milena.web.rest;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import jakarta.ws.rs.core.UriInfo;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.Partition;
import org.milena.broker.api.operation.TopicOperations.TopicDescription;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.broker.api.operation.TopicQuery.Order;
import org.milena.web.login.CurrentUser;
import org.milena.web.messages.DisplacedExport;
import org.milena.web.messages.ExportFormat;
import org.milena.web.page.Await;
import org.milena.web.rest.view.DisplacedRecordsView;
import org.milena.web.rest.view.HeldRecordsView;
import org.milena.web.rest.view.Listed;
import org.milena.web.rest.view.NewTopicInput;
import org.milena.web.rest.view.PartitionCountInput;
import org.milena.web.rest.view.PartitionView;
import org.milena.web.rest.view.SettingView;
import org.milena.web.rest.view.SettingsInput;
import org.milena.web.rest.view.TieredStorageView;
import org.milena.web.rest.view.TopicSummary;
import org.milena.web.rest.view.TopicView;

/** Lists, describes, creates, alters and deletes topics. */
@Path("topics")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public class TopicResource {

    /** The values of an export's parameter {@code format}. */
    private enum FileFormat { JSONL, CSV }

    private static final Map<String, Order> COLUMNS = Map.of("name", Order.NAME, "partitions", Order.PARTITIONS, "bytes", Order.BYTES,
            "recordsPerSecond", Order.RECORD_RATE, "bytesPerSecond", Order.BYTE_RATE, "retention", Order.RETENTION, "lag", Order.LAG,
            "messages", Order.MESSAGES, "replicationFactor", Order.REPLICATION_FACTOR, "underReplicatedPartitions", Order.UNDER_REPLICATED);

    @EJB
    private TopicOperations topics;

    @EJB
    private RecordOperations records;

    @EJB
    private GroupOperations groups;

    @Inject
    private CurrentUser me;

    @Inject
    private Replies replies;

    @GET
    public CompletionStage<Listed<TopicSummary>> list(@QueryParam("q") String search, @QueryParam("sort") String sort,
                                                      @QueryParam("internal") String internal, @QueryParam("unhealthy") String unhealthy,
                                                      @BeanParam Paging paging) {
        Parameters.Sort<Order> order = Parameters.sort(sort, COLUMNS, Order.NAME);
        TopicQuery query = new TopicQuery(paging.query(search), order.column(), order.descending(), Parameters.bool("internal", internal, false),
                Parameters.bool("unhealthy", unhealthy, false));
        return replies.respond(topics.overview(me.caller(), query, me.limits()), paging.toResponse(TopicSummary::of));
    }

    @POST
    public CompletionStage<Response> create(NewTopicInput topic, @Context UriInfo uriInfo) {
        Caller caller = me.caller();
        String location = Links.itemUrl(uriInfo, topic.name());
        return replies.respond(topics.create(caller, topic.toNewTopic()).thenCompose(done -> ChangedTopic.read(topics, caller, topic.name(), 1)),
                created -> Response.status(Response.Status.CREATED).header(HttpHeaders.LOCATION, location).entity(created).build());
    }

    @GET
    @Path("{topic}")
    public CompletionStage<TopicView> get(@PathParam("topic") String topic) {
        return replies.respond(topics.summary(me.caller(), topic), TopicView::of);
    }

    @PATCH
    @Path("{topic}")
    public CompletionStage<Response> addPartitions(@PathParam("topic") String topic, PartitionCountInput input) {
        Caller caller = me.caller();
        return replies.respond(topics.addPartitions(caller, topic, input.partitions())
                .thenCompose(done -> ChangedTopic.read(topics, caller, topic, input.partitions())), changed -> Response.ok(changed).build());
    }

    @DELETE
    @Path("{topic}")
    public CompletionStage<Void> delete(@PathParam("topic") String topic) {
        return replies.respond(topics.delete(me.caller(), topic), Function.identity());
    }

    /** The topic is described first, so that one that is missing or hidden is an error rather than an empty result. */
    @GET
    @Path("{topic}/retention")
    public CompletionStage<HeldRecordsView> retention(@PathParam("topic") String topic) {
        Caller caller = me.caller();
        NameLimits limits = me.limits().and(new NameLimits(topic::equals, group -> true));
        return replies.respond(topics.describe(caller, topic).thenCompose(exists -> groups.retention(caller, limits)), HeldRecordsView::of);
    }

    /** Like {@link #retention}, it fails for a topic that is missing or hidden. */
    @GET
    @Path("{topic}/tiered-storage")
    public CompletionStage<TieredStorageView> tieredStorage(@PathParam("topic") String topic) {
        Caller caller = me.caller();
        NameLimits limits = me.limits().and(new NameLimits(topic::equals, group -> true));
        return replies.respond(topics.describe(caller, topic).thenCompose(exists -> topics.tieredStorage(caller, limits)),
                TieredStorageView::ofTopic);
    }

    @GET
    @Path("{topic}/tiered-storage/displaced")
    public CompletionStage<DisplacedRecordsView> displaced(@PathParam("topic") String topic) {
        return replies.respond(topics.displaced(me.caller(), topic), DisplacedRecordsView::of);
    }

    /** It runs on the request's thread, because it may take longer than an asynchronous response is allowed to. */
    @GET
    @Path("{topic}/tiered-storage/displaced/{partition}/{id}/records")
    @Produces(MediaType.WILDCARD)
    public Response exportDisplaced(@PathParam("topic") String topic, @PathParam("partition") String partition, @PathParam("id") String id,
                                    @QueryParam("format") String format) {
        int index = Parameters.number("partition", partition, 0, 0, Integer.MAX_VALUE);
        boolean isCsv = Parameters.enumValue("format", format, FileFormat.class, FileFormat.JSONL) == FileFormat.CSV;
        DisplacedExport export = new DisplacedExport(topic, index, isCsv ? ExportFormat.CSV : ExportFormat.JSON_LINES,
                Await.result(topics.exportDisplaced(me.caller(), topic, index, id)));
        StreamingOutput file = export::writeTo;
        return Response.ok(file, export.format().contentType()).header(HttpHeaders.CONTENT_DISPOSITION, export.contentDisposition()).build();
    }

    @DELETE
    @Path("{topic}/tiered-storage/displaced/{partition}/{id}")
    public CompletionStage<Void> discardDisplaced(@PathParam("topic") String topic, @PathParam("partition") String partition,
                                                  @PathParam("id") String id) {
        return replies.respond(topics.discardDisplaced(me.caller(), topic, Parameters.number("partition", partition, 0, 0, Integer.MAX_VALUE), id),
                Function.identity());
    }

    @GET
    @Path("{topic}/settings")
    public CompletionStage<Listed<SettingView>> settings(@PathParam("topic") String topic) {
        return replies.respond(topics.settings(me.caller(), topic), settings -> Listed.unpaged(settings.stream().map(SettingView::of).toList()));
    }

    @PATCH
    @Path("{topic}/settings")
    public CompletionStage<Void> alterSettings(@PathParam("topic") String topic, SettingsInput changes) {
        return replies.respond(topics.alterSettings(me.caller(), topic, changes.settings()), Function.identity());
    }

    /** Lists a page of the topic's partitions. Offsets are looked up only for the partitions on that page. */
    @GET
    @Path("{topic}/partitions")
    public CompletionStage<Listed<PartitionView>> partitions(@PathParam("topic") String topic, @BeanParam Paging paging) {
        Caller caller = me.caller();
        return replies.respond(topics.describe(caller, topic).thenCompose(found -> withOffsets(caller, found, paging.slice(found.partitions()))),
                paging.toResponse(Function.identity()));
    }

    private CompletionStage<Page<PartitionView>> withOffsets(Caller caller, TopicDescription topic, Page<Partition> page) {
        return topics.partitionSizes(caller, topic.name()).thenCompose(sizes -> Stages.all(page.entries(), partition -> partition.leader() < 0
                        ? CompletableFuture.completedStage(PartitionView.of(partition, null, null))
                        : records.offsets(caller, topic.name(), partition.index())
                                .thenApply(offsets -> PartitionView.of(partition, offsets, sizes.get(partition.index())))))
                .thenApply(views -> new Page<>(views, page.total()));
    }

    /** Elects the preferred leader, or runs an unclean election. Also succeeds if no election is needed. */
    @POST
    @Path("{topic}/partitions/{partition}/election")
    public CompletionStage<Void> electLeader(@PathParam("topic") String topic, @PathParam("partition") String partition,
                                             @QueryParam("unclean") String unclean) {
        return replies.respond(Stages.ignoringError("ELECTION_NOT_NEEDED", topics.electLeader(me.caller(), topic,
                Parameters.number("partition", partition, 0, 0, Integer.MAX_VALUE), Parameters.bool("unclean", unclean, false))),
                Function.identity());
    }
}
