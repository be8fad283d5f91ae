package org.milena.web.rest;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupQuery;
import org.milena.broker.api.operation.GroupQuery.Order;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.ShareGroupOperations.Deliveries;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.web.groups.GroupRow;
import org.milena.web.groups.ShareTotals;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.InternalNames;
import org.milena.web.rest.json.EnumNames;
import org.milena.web.rest.view.GroupListView;
import org.milena.web.rest.view.GroupListenerView;
import org.milena.web.rest.view.GroupSummary;
import org.milena.web.rest.view.GroupView;
import org.milena.web.rest.view.HeldRecordsView;
import org.milena.web.rest.view.Listed;
import org.milena.web.rest.view.NewOffsetsInput;
import org.milena.web.rest.view.OffsetsView;

/** Lists, describes and deletes consumer groups and share groups, resets their committed offsets, and removes members. */
@Path("groups")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public class GroupResource {

    private static final Map<String, Order> COLUMNS = Arrays.stream(Order.values()).collect(Collectors.toMap(EnumNames::of, Function.identity()));

    @EJB
    private GroupOperations groups;

    @EJB
    private TopicOperations topics;

    @EJB
    private ShareGroupOperations shares;

    @Inject
    private CurrentUser me;

    @Inject
    private Replies replies;

    @GET
    public CompletionStage<GroupListView> list(@QueryParam("q") String search, @QueryParam("state") String state, @QueryParam("type") String type,
                                               @QueryParam("sort") String sort, @BeanParam Paging paging) {
        Parameters.Sort<Order> order = Parameters.sort(sort, COLUMNS, Order.NAME);
        GroupQuery query = new GroupQuery(paging.query(search), state == null ? "" : state, order.column(), order.descending(),
                Parameters.enumValue("type", type, GroupQuery.Kind.class, GroupQuery.Kind.ALL));
        Caller caller = me.caller();
        Function<Page<GroupSummary>, Listed<GroupSummary>> listed = paging.toResponse(Function.identity());
        return replies.respond(groups.clusterOverview(caller, query, me.limits()).thenCompose(found -> GroupRow.of(groups, caller, found.page())
                .thenCombine(ShareTotals.of(shares, caller, found.page()), GroupResource::summaries)
                .thenApply(page -> GroupListView.of(listed.apply(page), found.missing()))), Function.identity());
    }

    private static Page<GroupSummary> summaries(Page<GroupRow> rows, Map<String, Deliveries> deliveries) {
        return new Page<>(rows.entries().stream().map(row -> GroupSummary.of(row, deliveries.get(row.group().name()))).toList(), rows.total());
    }

    @GET
    @Path("{group}")
    public CompletionStage<GroupView> get(@PathParam("group") String group) {
        Caller caller = me.caller();
        return replies.respond(groups.describe(caller, group).thenCompose(description -> groups.progressOfAllPartitions(caller, group)
                .thenCombine(groups.lagHistories(caller, List.of(group)),
                        (progress, histories) -> GroupView.of(description, progress, histories.get(0)))), Function.identity());
    }

    /** Lists the listener methods of deployed applications that consume in this group, with the status that each last reported. */
    @GET
    @Path("{group}/listeners")
    public CompletionStage<Listed<GroupListenerView>> listeners(@PathParam("group") String group) {
        return replies.respond(groups.listeners(me.caller(), group), listeners ->
                Listed.unpaged(listeners.stream().map(GroupListenerView::of).toList()));
    }

    @GET
    @Path("{group}/retention")
    public CompletionStage<HeldRecordsView> retention(@PathParam("group") String group) {
        return replies.respond(groups.retention(me.caller(), me.limits().and(new NameLimits(topic -> true, group::equals))), HeldRecordsView::of);
    }

    @DELETE
    @Path("{group}")
    public CompletionStage<Void> delete(@PathParam("group") String group) {
        return replies.respond(groups.delete(me.caller(), group), Function.identity());
    }

    /** @param dryRun only previews the new offsets */
    @PATCH
    @Path("{group}/offsets")
    public CompletionStage<OffsetsView> setOffsets(@PathParam("group") String group, @QueryParam("dryRun") String dryRun, NewOffsetsInput input) {
        OffsetChanges changes = new OffsetChanges(groups, topics, me.caller(), group);
        String warning = InternalNames.groupWarning(group);
        boolean isDryRun = Parameters.bool("dryRun", dryRun, false);
        return replies.respond(changes.plan(input)
                .thenCompose(plan -> isDryRun ? OffsetChanges.unapplied(plan) : changes.apply(plan, input.members())),
                result -> result.withWarning(warning));
    }

    @DELETE
    @Path("{group}/offsets/{topic}")
    public CompletionStage<Void> deleteOffsets(@PathParam("group") String group, @PathParam("topic") String topic) {
        return replies.respond(groups.forgetOffsets(me.caller(), group, topic), Function.identity());
    }

    @DELETE
    @Path("{group}/members/{member}")
    public CompletionStage<Void> removeMember(@PathParam("group") String group, @PathParam("member") String member) {
        return replies.respond(groups.removeMember(me.caller(), group, member), Function.identity());
    }
}
