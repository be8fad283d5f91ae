package org.milena.web.groups;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.operation.GroupListener;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.GroupDescription;
import org.milena.broker.api.operation.GroupOperations.Member;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.broker.api.operation.LagHistory;
import org.milena.broker.api.operation.LagHistory.PendingOffset;
import org.milena.broker.api.operation.LagHistory.Sample;
import org.milena.broker.api.operation.LagHistory.Stall;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.QueueStatus;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.Setting;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.StreamsTask;
import org.milena.broker.api.operation.TransactionOperations;
import org.milena.broker.api.operation.UnfinishedTransaction;
import org.milena.broker.api.operation.UnfinishedTransaction.State;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Format;
import org.milena.web.page.InputException;
import org.milena.web.page.LineChart;
import org.milena.web.page.ListParameters;
import org.milena.web.page.Texts;
import org.milena.web.transactions.TransactionList;
import org.omnifaces.util.Faces;

/**
 * The page of one group. It shows the lag with its history and trend, the partitions, the members, and the listener methods ({@link GroupListener})
 * of applications. It also points out two reasons why a group makes no progress: a {@link Stall} is a committed offset that has stopped
 * advancing, and a {@link Hold} is an unfinished transaction that blocks the group.
 */
@Named
@RequestScoped
public class GroupPage {

    private static final String TEXTS = "Groups";
    private static final Map<String, Comparator<PartitionRow>> ORDERS =
            Map.of("lag", Comparator.comparingLong(PartitionRow::lag), "age", Comparator.comparingLong(PartitionRow::ageMs));
    private static final Comparator<PartitionRow> BY_NAME = Comparator.comparing(PartitionRow::topic).thenComparing(PartitionRow::partition);
    private static final ListQuery OLDEST_TRANSACTIONS = new ListQuery("", 0, 200);
    private static final int MAX_HINTS = 3;

    /**
     * A notice about a committed offset that does not advance.
     *
     * @param recordUrl the link that shows the next record; null if there is no such record or the user may not read it
     * @param skipUrl   the link that skips the next record; null for a share group, which cannot skip a record
     */
    public record StallHint(String text, String recordUrl, String skipUrl) {
    }

    /** A notice about an unfinished transaction that blocks the group, with a link to the transaction. */
    public record HoldHint(String text, String url) {
    }

    @EJB
    private GroupOperations groups;

    @EJB
    private RecordOperations records;

    @EJB
    private TransactionOperations transactions;

    @EJB
    private ShareGroupOperations shares;

    @Inject
    private CurrentUser me;

    @Inject
    private ListParameters parameters;

    @Inject
    private TransactionList transactionList;

    private String name;
    private GroupDescription description;
    private ShareDetails share;
    private List<PartitionRow> allPartitions;
    private Page<PartitionRow> partitionPage;
    private LagSummary lag;
    private LineChart chart;
    private List<Hold> holds;
    private List<StallHint> stalls;
    private List<ListenerRow> listeners;
    private List<TaskRow> tasks;
    private int taskCount;

    public void load() {
        loadAs(GroupKind.CONSUMER);
    }

    /** Redirects to the group's page if it is of the other kind. */
    public void loadAs(GroupKind expected) {
        if (name == null || name.isEmpty()) {
            throw new InputException(Texts.of(TEXTS, "name.missing"));
        }
        description = Await.result(groups.describe(me.caller(), name));
        if (getKind() != expected) {
            Faces.redirect(CurrentUrl.ofPath(getKind().page()) + "?" + Faces.getRequestQueryString());
            return;
        }
        CompletionStage<List<Progress>> progressFuture = groups.progressOfAllPartitions(me.caller(), name);
        CompletionStage<List<LagHistory>> historyFuture = groups.lagHistories(me.caller(), List.of(name));
        CompletionStage<List<GroupListener>> listenersFuture = groups.listeners(me.caller(), name);
        List<Progress> progress = Await.result(progressFuture);
        LagHistory history = Await.result(historyFuture).get(0);
        listeners = Await.result(listenersFuture).stream().map(ListenerRow::new).toList();
        allPartitions = PartitionRow.of(description, progress);
        List<StreamsTask> allTasks = description.type().equals("streams") ? Await.result(groups.tasks(me.caller(), name)) : List.of();
        tasks = TaskRow.of(allTasks, allPartitions);
        taskCount = allTasks.size();
        partitionPage = page();
        lag = LagSummary.of(progress, history, Instant.now());
        chart = LineChart.of(lag.timeline().stream().mapToLong(sample -> sample.at().toEpochMilli()).toArray(),
                value -> Format.count(Math.round(value))).line("", lag.timeline().stream().mapToDouble(Sample::lag).toArray());
        if (getKind().isShare()) {
            CompletionStage<QueueStatus> queue = shares.queueStatus(me.caller(), name);
            share = new ShareDetails(description, Await.result(shares.status(me.caller(), List.of(name))).get(0), Await.result(queue),
                    deadLetterTopic());
        }
        List<PendingOffset> pending = share == null ? history.pending() : share.pending();
        holds = pending.isEmpty() && allPartitions.stream().noneMatch(PartitionRow::held) ? List.of()
                : Hold.find(allPartitions, pending, unfinishedTransactions());
        stalls = history.stalls().stream().filter(stall -> progress.stream().anyMatch(stall::matches)).limit(MAX_HINTS)
                .sorted(Comparator.comparing(Stall::topic).thenComparingInt(Stall::partition)).map(this::hint).toList();
    }

    /** Returns the share group's dead-letter topic: "" if it has none, null if the user may not read the group's configs. */
    private String deadLetterTopic() {
        try {
            return Await.result(shares.settings(me.caller(), name)).stream()
                    .filter(config -> config.name().equals(ShareGroupOperations.DEAD_LETTER_TOPIC) && config.value() != null)
                    .map(Setting::value).findFirst().orElse("");
        } catch (OperationException denied) {
            return null;
        }
    }

    private Page<PartitionRow> page() {
        Comparator<PartitionRow> order = ORDERS.getOrDefault(parameters.getColumn(), BY_NAME);
        List<PartitionRow> found = allPartitions.stream().filter(row -> row.matches(parameters.getSearch()))
                .sorted(parameters.isDescending() ? order.reversed() : order).toList();
        return new Page<>(found.stream().skip(parameters.getFrom()).limit(parameters.getSize()).toList(), found.size());
    }

    /** Returns an empty list if the transactions cannot be listed. The page then still marks the partitions that are blocked. */
    private List<UnfinishedTransaction> unfinishedTransactions() {
        try {
            return Await.result(transactions.unfinished(me.caller(), OLDEST_TRANSACTIONS)).entries();
        } catch (OperationException unavailable) {
            return List.of();
        }
    }

    private StallHint hint(Stall stall) {
        String partition = stall.topic() + "-" + stall.partition();
        String text = getKind().text(description.members().isEmpty() ? "stuck.empty" : "stuck", partition, Format.count(stall.offset()),
                Format.duration(stall.duration().toMillis()));
        OptionalLong next = me.isReader() ? nextRecord(stall) : OptionalLong.empty();
        String recordUrl = next.isEmpty() ? null : CurrentUrl.of("messages", "topic", stall.topic(), "partition", String.valueOf(stall.partition()),
                "from", "offset", "offset", String.valueOf(next.getAsLong()), "show", stall.partition() + ":" + next.getAsLong());
        return new StallHint(text, recordUrl,
                getKind().isShare() ? null : CurrentUrl.of("group-offsets", "name", name, "choose", partition, "to", Target.SKIP));
    }

    /** Returns the offset of the record at which the group has stalled. The result is empty if there is none or if an ACL denies reading it. */
    private OptionalLong nextRecord(Stall stall) {
        try {
            return OffsetPlanner.nextRecord(records, me.caller(), stall.topic(), stall.partition(), stall.offset());
        } catch (OperationException unreadable) {
            return OptionalLong.empty();
        }
    }

    public List<ListenerRow> getListeners() {
        return listeners;
    }

    /** The tasks that are shown; empty unless this is a Streams group. */
    public List<TaskRow> getTasks() {
        return tasks;
    }

    public int getTaskCount() {
        return taskCount;
    }

    public List<StallHint> getStalls() {
        return stalls;
    }

    /** Returns the notices about transactions that block the group. */
    public List<HoldHint> getHolds() {
        return holds.stream().filter(hold -> hold.isNotable(Instant.now())).limit(MAX_HINTS).map(hold -> {
            UnfinishedTransaction transaction = hold.transaction();
            String cause = Texts.of(TEXTS, transaction.state() == State.IN_DOUBT ? "held.branch" : "held.transaction", transaction.transactionalId(),
                    Format.age(transaction.since()));
            String effect = getKind().text(hold.byOffsets() ? "held.offsets" : "held.records", PartitionNames.abbreviate(hold.partitions()));
            return new HoldHint(cause + " " + effect, transactionList.address(transaction));
        }).toList();
    }

    /** Returns the URL of the transaction that blocks a partition, or of the transaction list if that transaction is not known. */
    public String transactionUrl(PartitionRow row) {
        return holds.stream().filter(hold -> !hold.byOffsets() && hold.partitions().contains(row.name())).findFirst()
                .map(hold -> transactionList.address(hold.transaction())).orElse(CurrentUrl.of("transactions"));
    }

    /** Returns the URL of the partition's messages that the group has not consumed yet. */
    public String messagesUrl(PartitionRow row) {
        return CurrentUrl.of("messages", "topic", row.topic(), "partition", String.valueOf(row.partition()), "from", "offset", "offset",
                String.valueOf(Math.max(row.offset(), row.start())));
    }

    /** Returns the member's assigned partitions as text, split into the parts between which a line may break. */
    public List<String> assignment(Member member) {
        if (member.assigned().isEmpty()) {
            return List.of(Texts.of(TEXTS, me.isLimited() ? "assignment.none.limited" : "assignment.none"));
        }
        return List.of(PartitionNames.abbreviate(member.assigned()).split(" "));
    }

    /** Describes the lag trend: the growth rate of a growing lag, or the time to catch up for a shrinking lag. */
    public String getTrendDetail() {
        LagTrend trend = lag.trend();
        return switch (trend.direction()) {
            case GROWING -> Texts.of(TEXTS, "trend.rate", Format.rate(trend.perSecond() * 60));
            case SHRINKING -> Texts.of(TEXTS, "trend.catch.up", Format.duration(trend.catchUpMs()));
            case STEADY -> "";
            case UNKNOWN -> lag.partial() ? "" : Texts.of(TEXTS, "trend.wait");
        };
    }

    public GroupKind getKind() {
        return GroupKind.of(description == null ? null : description.type());
    }

    /** Returns the details of a share group, or null for a consumer group. */
    public ShareDetails getShare() {
        return share;
    }

    public GroupDescription getDescription() {
        return description;
    }

    /** The current page of the partition list. */
    public Page<PartitionRow> getPartitions() {
        return partitionPage;
    }

    public int getPartitionCount() {
        return allPartitions.size();
    }

    /** The number of partitions with a committed offset whose leader is unavailable. The total lag does not include them. */
    public long getUnavailable() {
        return allPartitions.stream().filter(row -> row.offset() >= 0 && row.lag() < 0).count();
    }

    public LagSummary getLag() {
        return lag;
    }

    public LineChart getChart() {
        return chart;
    }

    public String getName() {
        return name;
    }

    public void setName(String name) {
        this.name = name;
    }
}
