package org.milena.web.deadletters;

import static org.milena.web.deadletters.LetterSources.SERVER;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.broker.api.operation.JmsOperations;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations.Offsets;
import org.milena.broker.api.operation.RecordOperations.Range;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.TopicOperations.Partition;
import org.milena.broker.api.operation.TopicOperations.TopicDescription;
import org.milena.broker.api.operation.UnfinishedRecord;
import org.milena.broker.api.operation.UnfinishedRecord.Listing;
import org.milena.common.DeadLetterMarks;
import org.milena.web.page.Await;

/**
 * A dead-letter topic as it was when this object was created. A committed record is <em>open</em> unless it has a {@linkplain DeadLetterMarks mark},
 * or the topic is a JMS queue whose share group has finished it. The methods block, and throw {@link OperationException}.
 */
public final class LetterLog {

    private static final String GROUP_NOT_FOUND = "GROUP_ID_NOT_FOUND";

    /**
     * A dead letter, and the offsets around it that hold no other record.
     *
     * @param end exclusive
     */
    record Found(DeadLetter letter, long from, long end) {
    }

    /** The result of one read, and the offset at which the next one begins. */
    record Chunk(List<Found> letters, long next) {
    }

    private final LetterSources sources;
    private final Caller caller;
    private final TopicDescription topic;
    /** Of the available partitions. */
    private final SortedMap<Integer, Offsets> offsets = new TreeMap<>();
    private final List<OperationException> unavailable = new ArrayList<>();
    private final Map<Integer, DeadLetterMarks> marks = new HashMap<>();
    /** The position of a dead-letter queue's share group, where it has one. */
    private final Map<Integer, Progress> consumed = new HashMap<>();

    /** @param caller reads the records */
    public LetterLog(LetterSources sources, Caller caller, String name) {
        this.sources = sources;
        this.caller = caller;
        this.topic = Await.result(sources.topics().describe(caller, name));
        sources.records().ranges(caller, name, topic.partitions().stream().map(Partition::index).toList()).forEach(this::addRange);
        orNone(() -> Await.result(sources.groups().committedOffsets(SERVER, DeadLetterMarks.group(name)))).stream()
                .filter(each -> each.topic().equals(name))
                .forEach(each -> marks.put(each.partition(), DeadLetterMarks.of(each.offset(), each.metadata())));
        orNone(this::queueProgress).stream().filter(each -> each.topic().equals(name)).forEach(each -> consumed.put(each.partition(), each));
    }

    private void addRange(int partition, CompletionStage<Range> range) {
        try {
            offsets.put(partition, Await.result(range).offsets());
        } catch (OperationException e) {
            unavailable.add(e);
        }
    }

    private List<Progress> queueProgress() {
        boolean isQueue = sources.jms().destination(SERVER, name()).filter(JmsOperations.Destination::queue).isPresent();
        if (!isQueue || !Await.result(sources.groups().describe(SERVER, name())).type().equals(ShareGroupOperations.TYPE)) {
            return List.of();
        }
        return Await.result(sources.groups().progress(SERVER, name()));
    }

    private static <T> List<T> orNone(Supplier<List<T>> ofGroup) {
        try {
            return ofGroup.get();
        } catch (OperationException e) {
            if (e.error().equals(GROUP_NOT_FOUND)) {
                return List.of();
            }
            throw e;
        }
    }

    /** Fails unless the caller may read the records, from which causes and groups are taken. */
    public LetterLog requireReadable() {
        int partition = offsets.isEmpty() ? 0 : offsets.firstKey();
        long end = offsets.isEmpty() ? 0 : offsets.get(partition).end();
        fetch(partition, end, 1);
        return this;
    }

    public String name() {
        return topic.name();
    }

    String id() {
        return topic.id();
    }

    /** The available partitions, in order. */
    Set<Integer> partitions() {
        return Collections.unmodifiableSet(offsets.keySet());
    }

    /** One failure for each partition whose offsets could not be read. */
    public List<OperationException> unavailable() {
        return List.copyOf(unavailable);
    }

    /** Whether every committed record is below the {@link #ends}. */
    boolean isWhollyReadable() {
        return unavailable.isEmpty() && offsets.values().stream().allMatch(each -> each.stableEnd() >= each.end());
    }

    long end(int partition) {
        return offsets.get(partition).stableEnd();
    }

    /** The last stable offsets. No later record is read. */
    public LetterCursor ends() {
        return new LetterCursor(partitions().stream().collect(Collectors.toMap(partition -> partition, this::end)));
    }

    /**
     * Where a job stops. A partition that is unavailable keeps its limit, so that a job that continues this one does not omit it.
     *
     * @param requested null for the records that exist now
     */
    LetterCursor limit(LetterCursor requested) {
        return new LetterCursor(topic.partitions().stream().map(Partition::index).collect(Collectors.toMap(partition -> partition, partition ->
                Math.min(requested == null ? LetterCursor.MAX_OFFSET : requested.of(partition),
                        offsets.containsKey(partition) ? end(partition) : LetterCursor.MAX_OFFSET))));
    }

    DeadLetterMarks marks(int partition) {
        return marks.computeIfAbsent(partition, unmarked -> new DeadLetterMarks(0));
    }

    /** The start offset of a dead-letter queue's share group; otherwise 0. */
    long consumedBelow(int partition) {
        return consumed.containsKey(partition) ? consumed.get(partition).offset() : 0;
    }

    /** How many offsets that group has finished above its start offset. */
    long consumedAbove(int partition) {
        return consumed.containsKey(partition) ? consumed.get(partition).finished() : 0;
    }

    /** The first offset from a given one on that may be open. It reads nothing. */
    long skipClosed(int partition, long from) {
        return marks(partition).nextOpen(Math.max(Math.max(from, offsets.get(partition).first()), consumedBelow(partition)));
    }

    /** Reads at most {@code limit} records, and about a megabyte. A chunk may be empty although the partition has more. */
    Chunk read(int partition, long from, int limit, boolean includeClosed) {
        long end = end(partition);
        long first = includeClosed ? Math.max(from, offsets.get(partition).first()) : skipClosed(partition, from);
        if (first >= end || !consumed.containsKey(partition)) {
            return read(partition, first, end, limit, includeClosed, offset -> false);
        }
        Listing listing = Await.result(sources.shares().unfinishedRecords(SERVER, name(), new PartitionName(name(), partition), first, limit));
        NavigableSet<Long> unfinished = listing.records().stream().map(UnfinishedRecord::offset).collect(Collectors.toCollection(TreeSet::new));
        long listedEnd = listing.nextOffset() < 0 ? end : Math.min(end, listing.nextOffset());
        if (!includeClosed) {
            first = unfinished.isEmpty() ? listedEnd : unfinished.first();
        }
        return read(partition, first, listedEnd, limit, includeClosed, offset -> !unfinished.contains(offset));
    }

    private Chunk read(int partition, long first, long end, int limit, boolean includeClosed, LongPredicate isConsumed) {
        if (first >= end) {
            return new Chunk(List.of(), end);
        }
        RecordPage page = fetch(partition, first, limit);
        List<StoredRecord> records = page.records();
        List<Found> letters = new ArrayList<>();
        for (int i = 0; i < records.size() && records.get(i).offset() < end; i++) {
            long offset = records.get(i).offset();
            boolean closed = marks(partition).contains(offset) || isConsumed.test(offset);
            if (includeClosed || !closed) {
                letters.add(new Found(DeadLetter.of(partition, records.get(i), closed), i == 0 ? first : records.get(i - 1).offset() + 1,
                        i + 1 < records.size() ? records.get(i + 1).offset() : page.next()));
            }
        }
        // A log that has lost its tail may end before this offset.
        return new Chunk(letters, page.next() <= first ? end : Math.min(end, page.next()));
    }

    /** Returns an empty page that leads to the log start offset if retention has passed {@code from} meanwhile. */
    private RecordPage fetch(int partition, long from, int limit) {
        try {
            return Await.result(sources.records().read(caller, new RecordQuery(name(), partition, from, limit, /* committed */ true)));
        } catch (OperationException e) {
            if (!e.error().equals("OFFSET_OUT_OF_RANGE")) {
                throw e;
            }
            Offsets current = Await.result(sources.records().offsets(caller, name(), partition));
            return new RecordPage(List.of(), current.first(), current.stableEnd());
        }
    }
}
