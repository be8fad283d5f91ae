package org.milena.web.groups;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.event.PhaseId;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.broker.api.operation.JmsOperations;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.UnfinishedRecord;
import org.milena.broker.api.operation.UnfinishedRecord.KeyWait;
import org.milena.broker.api.operation.UnfinishedRecord.Listing;
import org.milena.records.content.ContentReader;
import org.milena.web.login.CurrentUser;
import org.milena.web.messages.MessageSchemas;
import org.milena.web.messages.RecordLine;
import org.milena.web.page.Amounts;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.PageQuery;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/**
 * Lists a share group's unfinished records in the request parameter {@code partition}, from the offset {@code from} on. With the parameter
 * {@code offset}, it also offers to deliver, move or delete that record. It serves the page {@code group-records}, and {@linkplain #ofGroup a tab}.
 */
@Named
@RequestScoped
public class UnfinishedPage {

    private static final String TEXTS = "Letters";
    private static final int PAGE_SIZE = 50;
    /** Rows whose records lie further apart are shown without their values. */
    private static final int MAX_READS = 16;
    private static final int SUGGESTED_QUEUES = 100;

    @EJB
    private GroupOperations groups;

    @EJB
    private ShareGroupOperations shares;

    @EJB
    private RecordOperations records;

    @EJB
    private JmsOperations jms;

    @Inject
    private MessageSchemas schemas;

    @Inject
    private CurrentUser me;

    @Inject
    private Notices notices;

    private List<String> partitions;
    private String partition;
    private List<UnfinishedRow> rows = List.of();
    private long nextOffset = -1;
    private UnfinishedRow chosen;
    /** Null on the page {@code group-records}. */
    private String tabGroup;
    private String problem;

    /** Makes this a tab of another page, which chooses the group. */
    public UnfinishedPage ofGroup(String group) {
        tabGroup = group;
        return this;
    }

    /** Reads the page's data once. In a tab, and after a failed action, the first getter does that. */
    public void load() {
        if (partitions != null) {
            return;
        }
        if (!GroupKind.of(Await.result(groups.describe(me.caller(), getName())).type()).isShare()) {
            throw new InputException(GroupKind.SHARE.text("records.consumer.group", getName()));
        }
        List<Progress> progress = Await.result(groups.progress(me.caller(), getName()));
        partition = !parameter("partition").isEmpty() ? parameter("partition") : progress.stream().filter(each -> each.lag() > 0).findFirst()
                .or(() -> progress.stream().findFirst()).map(UnfinishedPage::name).orElse(null);
        if (partition != null) {
            Listing listing = list(offset("from"), PAGE_SIZE);
            rows = withValues(listing.records());
            nextOffset = listing.nextOffset();
            if (isChoosing()) {
                long offset = offset("offset");
                chosen = withValues(list(offset, 1).records()).stream().filter(row -> row.record().offset() == offset).findAny().orElse(null);
            }
        }
        partitions = progress.stream().map(UnfinishedPage::name).toList();
    }

    private void loadOnce() {
        try {
            load();
        } catch (OperationException | InputException e) {
            problem = e.getMessage();
            partitions = List.of();
            partition = null;
        }
    }

    /** A record that cannot be read is still listed, so that it can be deleted. */
    private List<UnfinishedRow> withValues(List<UnfinishedRecord> listed) {
        NavigableMap<Long, UnfinishedRow> byOffset = new TreeMap<>();
        listed.forEach(record -> byOffset.put(record.offset(), UnfinishedRow.of(record)));
        PartitionName name = parse(partition);
        ContentReader reader = schemas.reader().forTopic(name.topic());
        Long next = byOffset.ceilingKey(0L);
        for (int reads = 0; next != null && reads < MAX_READS; reads++) {
            int limit = (int) Math.min(RecordQuery.MAX_RECORDS, byOffset.lastKey() - next + 1);
            RecordPage page = Await.result(records.read(me.caller(), new RecordQuery(name.topic(), name.partition(), next, limit, false))
                    .exceptionally(unreadable -> new RecordPage(List.of(), 0, 0)));
            page.records().forEach(record -> byOffset.computeIfPresent(record.offset(), (offset, row) -> row.with(RecordLine.of(record, reader))));
            next = byOffset.ceilingKey(Math.max(next + 1, page.next()));
        }
        return List.copyOf(byOffset.values());
    }

    private Listing list(long fromOffset, int maxRecords) {
        return Await.result(shares.unfinishedRecords(me.caller(), getName(), parse(partition), fromOffset, maxRecords));
    }

    public void deliverNow() {
        partition = parameter("partition");
        KeyWait wait = Await.result(shares.deliverNow(me.caller(), getName(), parse(partition), chosenOffset()));
        done("records.delivered." + wait.name());
    }

    public void move() {
        partition = parameter("partition");
        Await.result(shares.moveToDeadLetters(me.caller(), getName(), parse(partition), chosenOffset()));
        done("records.moved");
    }

    public void moveToQueue() {
        partition = parameter("partition");
        String target = parameter("target").strip();
        if (target.isEmpty()) {
            throw new InputException(Texts.of(TEXTS, "record.target.missing"));
        }
        Await.result(shares.moveRecord(me.caller(), getName(), parse(partition), chosenOffset(), target));
        notices.addAndRedirect(Texts.of(TEXTS, "record.moved", partition, String.valueOf(chosenOffset()), target), getListUrl());
    }

    public void delete() {
        partition = parameter("partition");
        Await.result(shares.deleteRecord(me.caller(), getName(), parse(partition), chosenOffset()));
        notices.addAndRedirect(Texts.of(TEXTS, "record.deleted", partition, String.valueOf(chosenOffset())), getListUrl());
    }

    private void done(String notice) {
        notices.addAndRedirect(GroupKind.SHARE.text(notice, partition, String.valueOf(chosenOffset())), getListUrl());
    }

    /** A missing offset must not stand for the record at offset 0. */
    private static long chosenOffset() {
        return Amounts.parseCount(parameter("offset"));
    }

    private static long offset(String parameter) {
        return parameter(parameter).isBlank() ? 0 : Amounts.parseCount(parameter(parameter));
    }

    private static String name(Progress partition) {
        return partition.topic() + "-" + partition.partition();
    }

    private static PartitionName parse(String name) {
        if (!name.matches(".+-\\d{1,9}")) {
            throw new InputException(GroupKind.SHARE.text("records.wrong.partition", name));
        }
        int dash = name.lastIndexOf('-');
        return new PartitionName(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)));
    }

    private static String parameter(String name) {
        return PageQuery.get(name);
    }

    public String getName() {
        return tabGroup != null ? tabGroup : parameter("name");
    }

    /** Why the records cannot be listed; null if they can. */
    public String getProblem() {
        loadOnce();
        return problem;
    }

    /** The names of other JMS queues, as suggestions for a move. */
    public List<String> getTargets() {
        if (isSubmitting()) {
            return List.of();
        }
        List<JmsOperations.Queue> queues = Await.result(jms.queues(me.caller(), new ListQuery("", 0, SUGGESTED_QUEUES)).thenApply(Page::entries)
                .exceptionally(unavailable -> List.of()));
        return queues.stream().map(JmsOperations.Queue::destination).filter(queue -> !queue.topic().equals(getName()))
                .map(JmsOperations.Destination::name).toList();
    }

    /** The parameters of the embedding page, which the form that chooses a partition has to keep. */
    public List<PageQuery.Parameter> getKept() {
        return PageQuery.without("partition", "from", "offset");
    }

    /** The partitions in which the group has a start offset. */
    public List<String> getPartitions() {
        loadOnce();
        return partitions;
    }

    /** Null if the group has no partitions. */
    public String getPartition() {
        loadOnce();
        return partition;
    }

    public List<UnfinishedRow> getRows() {
        loadOnce();
        return rows;
    }

    /** Whether an operator has chosen a record to deliver, move or delete. */
    public boolean isChoosing() {
        return me.isOperator() && !parameter("partition").isEmpty() && !parameter("offset").isBlank();
    }

    /** Null if no record is chosen, or it is finished. */
    public UnfinishedRow getChosen() {
        loadOnce();
        return chosen;
    }

    /** See {@link GroupCleanup#isSubmitting}. */
    public boolean isSubmitting() {
        return Faces.getCurrentPhaseId() != PhaseId.RENDER_RESPONSE;
    }

    /** This page without a chosen record. */
    public String getListUrl() {
        return url(parameter("from"));
    }

    /** Null on the last page. */
    public String getNextUrl() {
        loadOnce();
        return nextOffset < 0 ? null : url(String.valueOf(nextOffset));
    }

    public String getFirstUrl() {
        return url("");
    }

    public String chooseUrl(UnfinishedRow row) {
        return getListUrl() + "&offset=" + row.record().offset();
    }

    private String url(String from) {
        return PageQuery.with("partition", Objects.requireNonNullElse(partition, ""), "from", from, "offset", "");
    }

    public String messageUrl(UnfinishedRow row) {
        PartitionName name = parse(partition);
        String offset = String.valueOf(row.record().offset());
        return CurrentUrl.of("messages", "topic", name.topic(), "partition", String.valueOf(name.partition()), "from", "offset", "offset", offset,
                "show", name.partition() + ":" + offset);
    }
}
