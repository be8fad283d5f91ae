package org.milena.client;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.milena.protocol.message.ListShareRecordsRequestData;
import org.milena.protocol.message.ListShareRecordsResponseData;
import org.milena.protocol.message.ListShareRecordsResponseData.ListedRecord;
import org.milena.protocol.message.MessageLimits;
import org.milena.protocol.message.ShareRecordState;

/** Reads the records that wait for a member of a share group, partition by partition, without acquiring them. Used by one thread at a time. */
public final class ShareBrowser {

    private static final Set<ShareRecordState> WAITING = EnumSet.of(ShareRecordState.AVAILABLE, ShareRecordState.WAITING_FOR_KEY);

    /** A commit returns before its markers are written, and a client expects to see what it has just committed. */
    private static final long MARKER_WAIT_MS = 250;
    private static final long MARKER_PAUSE_MS = 5;

    private static final long NO_MORE = -1;

    /** @param deliveries how often the record has been delivered so far */
    public record WaitingRecord(Uuid topicId, ConsumedRecord record, int deliveries) {
    }

    private final PartitionLeaders leaders;
    private final ConsumerConfig config;
    private final Topic topic;
    /** The delivery counts of the listed offsets that have not been fetched. */
    private final NavigableMap<Long, Integer> listed = new TreeMap<>();
    private final Deque<WaitingRecord> fetched = new ArrayDeque<>();
    private int partition = -1;
    private long nextPage = NO_MORE;

    public ShareBrowser(Cluster cluster, String groupId, String topicName) throws ClientException {
        this.leaders = new PartitionLeaders(cluster, topicName);
        this.config = ConsumerConfig.of(groupId, List.of(topicName));
        cluster.forget(topicName);
        this.topic = leaders.describe();
    }

    /** Returns null after the last one. */
    public WaitingRecord next() throws ClientException {
        while (fetched.isEmpty()) {
            if (!listed.isEmpty()) {
                fetch();
            } else if (nextPage != NO_MORE) {
                list();
            } else if (partition + 1 < topic.partitions()) {
                partition++;
                nextPage = 0;
                awaitMarkers();
            } else {
                return null;
            }
        }
        return fetched.remove();
    }

    private void awaitMarkers() throws ClientException {
        long end = leaders.endOffset(partition, IsolationLevel.READ_UNCOMMITTED);
        Deadline deadline = Deadline.after(MARKER_WAIT_MS);
        while (leaders.endOffset(partition, IsolationLevel.READ_COMMITTED) < end && !deadline.over()) {
            deadline.pause(MARKER_PAUSE_MS);
        }
    }

    private void list() throws ClientException {
        ListShareRecordsRequestData request = new ListShareRecordsRequestData().setGroupId(config.groupId())
                .setTopic(topic.name()).setPartition(partition)
                .setFromOffset(nextPage).setMaxRecords(MessageLimits.LISTED_RECORDS);
        ListShareRecordsResponseData page = leaders.ask(partition,
                (leader, deadline) -> checked(leader.send(request, ListShareRecordsResponseData.class).await(deadline)));
        for (ListedRecord record : page.records()) {
            if (WAITING.stream().anyMatch(each -> each.ordinal() == record.state())) {
                listed.put(record.offset(), record.deliveryCount());
            }
        }
        nextPage = page.nextOffset();
    }

    private ListShareRecordsResponseData checked(ListShareRecordsResponseData response) throws ClientException {
        Errors error = Errors.forCode(response.errorCode());
        if (error != Errors.NONE) {
            String message = response.errorMessage();
            throw ClientException.of("The records of " + topic.name() + "-" + partition + " cannot be listed: "
                    + (message == null ? error.message() : message), error, Needs.toRead(topic.name()).inGroup(config.groupId()));
        }
        return response;
    }

    /** Listed records are committed, even if they follow an open transaction. One that is gone by now has been consumed. */
    private void fetch() throws ClientException {
        long from = listed.firstKey();
        Map<PartitionId, Long> offsets = Map.of(new PartitionId(topic.id(), partition), from);
        FetchedBatches batches;
        try {
            batches = leaders.ask(partition, (leader, deadline) -> batches(from, FetchRequests
                    .await(FetchRequests.send(leader, config, offsets, IsolationLevel.READ_UNCOMMITTED), deadline)
                    .responses().get(0).partitions().get(0)));
        } catch (ClientException e) {
            if (e.error() != Errors.OFFSET_OUT_OF_RANGE) {
                throw e;
            }
            listed.headMap(Math.max(from + 1, leaders.startOffset(partition))).clear();
            return;
        }
        try {
            for (ConsumedRecord record = batches.next(); record != null && record.offset() <= listed.lastKey(); record = batches.next()) {
                Integer deliveries = listed.get(record.offset());
                if (deliveries != null) {
                    fetched.add(new WaitingRecord(topic.id(), record, deliveries));
                }
            }
        } catch (IOException e) {
            throw ClientException.refused(e.getMessage(), Errors.INVALID_RECORD);
        }
        listed.headMap(Math.max(from + 1, batches.nextOffset())).clear();
    }

    /** An empty response below the high watermark is no gap: the leader is still downloading the records, or has no memory to copy them. */
    private FetchedBatches batches(long from, PartitionData data) throws ClientException {
        FetchedBatches batches = FetchRequests.batches(topic.name(), from, data);
        if (batches.nextOffset() == from && from < data.highWatermark()) {
            throw ClientException.of("The leader has not read offset " + from + " of " + topic.name() + "-" + partition + " in time",
                    Errors.REQUEST_TIMED_OUT);
        }
        return batches;
    }
}
