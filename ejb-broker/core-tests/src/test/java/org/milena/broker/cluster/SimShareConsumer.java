package org.milena.broker.cluster;

import static org.milena.broker.cluster.ReplicationSimulation.PARTITIONS;
import static org.milena.broker.cluster.SimQueue.GROUP;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.cluster.ReferenceQueue.Delivery;
import org.milena.broker.cluster.ReferenceQueue.Moment;
import org.milena.broker.replication.Partition;
import org.milena.protocol.PrivateAcknowledgeTypes;

/**
 * A member of a share group with one request in flight. It acquires a few records of any partition, and then accepts, rejects, releases or abandons
 * them. A release may have a backoff, and may not count. If it has a {@link SimQueueBranch}, it accepts them in that.
 * If it follows its keys, it often fetches more before it does so, and reports a rollback by dropping its locks.
 */
final class SimShareConsumer {

    private static final byte GAP = 0;

    /**
     * A fetch as it was sent. {@code led} is null if the node did not lead the partition then.
     *
     * @param rankedEnd the leader must know the priorities of the records below it
     */
    private record Fetch(SimNode node, TopicPartition partition, Partition led, Predicate<String> selector, Moment requested, long rankedEnd) {
    }

    /** Where a member may have locks. */
    private record Place(SimNode node, TopicPartition partition) {
    }

    private final SimQueue queue;
    private final Random random;
    private final String memberId;
    private final SimQueueBranch branch;
    private final boolean follows;
    private final Map<SimNode, Integer> sessionEpochs = new HashMap<>();
    private final Set<Place> dropped = new HashSet<>();
    /** The acquired offsets, and whether each has a record. */
    private final Map<Long, Boolean> held = new TreeMap<>();
    private final Map<Long, Integer> deliveryCounts = new HashMap<>();
    /** The colours that its selector matches; null without a selector. */
    private Set<String> colours;
    /** That of the latest delivery. */
    private Object term;
    private TopicPartition partition;
    private SimNode leader;
    private int memberEpoch;
    private boolean waiting;

    SimShareConsumer(SimQueue queue, String memberId, boolean transactional, boolean follows, Set<String> colours) {
        this.queue = queue;
        this.random = queue.random;
        this.memberId = memberId;
        this.branch = transactional ? new SimQueueBranch(queue, memberId, follows ? this::dropLocks : null) : null;
        this.follows = follows;
        this.colours = colours;
    }

    Predicate<String> selector() {
        Set<String> wanted = colours;
        return colour -> wanted == null || colour != null && wanted.contains(colour);
    }

    private void dropLocks() {
        held.clear();
        dropped.add(new Place(leader, partition));
    }

    void dropSelector() {
        colours = null;
    }

    /** Sends the next request of its branch, and returns false if it has no branch to end. */
    boolean pollBranch() {
        return branch != null && branch.poll();
    }

    void poll() {
        if (waiting || pollBranch()) {
            return;
        }
        if (!held.isEmpty() && follows && sessionEpochs.containsKey(leader) && random.nextBoolean()) {
            fetch();
        } else if (!held.isEmpty()) {
            complete();
        } else if (memberEpoch == 0 || random.nextInt(10) == 0) {
            heartbeat();
        } else {
            fetch();
        }
    }

    private void pollUnlessDraining() {
        if (!queue.isDraining()) {
            poll();
        }
    }

    private void heartbeat() {
        ShareGroupHeartbeatRequestData request = new ShareGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId(memberId)
                .setMemberEpoch(memberEpoch).setSubscribedTopicNames(List.of(ReplicationSimulation.TOPIC));
        waiting = true;
        queue.client.send(queue.client.leader(SimClient.OFFSETS), 1, request::duplicate, ShareGroupHeartbeatResponseData.class, response -> {
            waiting = false;
            memberEpoch = response.errorCode() == Errors.NONE.code() ? response.memberEpoch() : 0;
        }, () -> waiting = false);
    }

    private void fetch() {
        boolean goesOn = !held.isEmpty();
        if (!goesOn) {
            partition = PARTITIONS.get(random.nextInt(PARTITIONS.size()));
            leader = queue.client.leader(partition);
            deliveryCounts.clear();
        }
        int epoch = sessionEpochs.getOrDefault(leader, 0);
        int maxRecords = 1 + random.nextInt(queue.options.hasBursts() && random.nextBoolean() || queue.isDraining() ? 200 : 6);
        ShareFetchRequestData request = new ShareFetchRequestData().setGroupId(GROUP).setMemberId(memberId).setShareSessionEpoch(epoch)
                .setMaxWaitMs(random.nextInt(100)).setMinBytes(1).setMaxBytes(1 << 20).setMaxRecords(maxRecords).setBatchSize(maxRecords)
                .setShareAcquireMode((byte) random.nextInt(2));
        FetchTopic topic = new FetchTopic().setTopicId(queue.topicId);
        FetchPartition wanted = new FetchPartition().setPartitionIndex(partition.partition());
        Place place = new Place(leader, partition);
        boolean hasDropped = dropped.contains(place);
        if (hasDropped) {
            wanted.unknownTaggedFields().add(new RawTaggedField(PrivateAcknowledgeTypes.LOCKS_DROPPED_TAG, new byte[0]));
            queue.count("reports of dropped locks");
        }
        topic.partitions().add(wanted);
        request.topics().add(topic);
        if (epoch > 0) {
            request.forgottenTopicsData().add(new ForgottenTopic().setTopicId(queue.topicId).setPartitions(List.of(1 - partition.partition())));
        }
        if (colours != null) {
            String selector = colours.size() == 1 ? "colour = '" + colours.iterator().next() + "'" // which has an index
                    : colours.stream().sorted().collect(Collectors.joining("', '", "colour IN ('", "')"));
            request.unknownTaggedFields().add(new RawTaggedField(PrivateAcknowledgeTypes.SELECTOR_TAG, Utils.utf8(selector)));
        }
        if (follows) {
            request.unknownTaggedFields().add(new RawTaggedField(PrivateAcknowledgeTypes.FOLLOW_TAG, new byte[0]));
        }
        Partition led = SimQueue.led(leader, partition);
        boolean ranks = led != null && queue.options.ranksAll() && leader.broker().topics().features().isFinal(Feature.QUEUE_OPTIONS);
        Fetch fetch = new Fetch(leader, partition, led, selector(), queue.of(partition).now(), ranks ? led.lastStableOffset() : 0);
        waiting = true;
        Supplier<ApiMessage> arrival = () -> arrived(request, hasDropped);
        queue.client.send(leader, 2, arrival, ShareFetchResponseData.class, response -> served(fetch, response), response -> {
            responded(response.errorCode());
            if (response.errorCode() == Errors.NONE.code()) {
                dropped.remove(place);
            }
            partitions(response).filter(data -> data.partitionIndex() == partition.partition()).forEach(this::take);
            Object servedIn = held.isEmpty() ? null : queue.term(leader, partition, fetch.led);
            term = goesOn && servedIn != term ? null : servedIn;
        }, () -> responded(Errors.NETWORK_EXCEPTION.code()));
    }

    /** Also called for a duplicate, which may open another session much later. */
    private ShareFetchRequestData arrived(ShareFetchRequestData request, boolean hasDropped) {
        if (request.shareSessionEpoch() == 0 || hasDropped) {
            for (TopicPartition each : PARTITIONS) {
                Moment now = queue.of(each).now();
                queue.of(each).add(model -> model.sessionOpened(memberId, now));
            }
        }
        return request;
    }

    private static Stream<PartitionData> partitions(ShareFetchResponseData response) {
        return response.responses().stream().flatMap(topic -> topic.partitions().stream());
    }

    /** A broker has responded, whether or not the response arrives. A session that is out of step may also return the other partition. */
    private void served(Fetch fetch, ShareFetchResponseData response) {
        partitions(response).filter(data -> !data.acquiredRecords().isEmpty()).forEach(data -> {
            TopicPartition from = PARTITIONS.get(data.partitionIndex());
            QueueHistory history = queue.of(from);
            Object servedIn = from.equals(fetch.partition) ? queue.term(fetch.node, from, fetch.led) : null;
            Moment now = history.now();
            long deadLetterEnd = queue.deadLetterEnd();
            data.acquiredRecords().forEach(range -> {
                int count = range.deliveryCount();
                boolean isFollower = range.unknownTaggedFields().stream().anyMatch(field -> field.tag() == PrivateAcknowledgeTypes.FOLLOWER_TAG);
                for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                    Delivery delivery = new Delivery(offset, count, memberId, fetch.selector, fetch.requested, now, servedIn, deadLetterEnd);
                    history.seen(offset);
                    queue.checkIsolation(SimQueue.led(fetch.node, from), offset);
                    if (servedIn != null && fetch.rankedEnd > 0 && offset == data.acquiredRecords().get(0).firstOffset()) {
                        history.add(model -> model.ranked(delivery, fetch.rankedEnd, job -> queue.followsAborted(from, job)));
                        queue.count("ranked deliveries");
                    }
                    history.add(model -> model.delivered(delivery, isFollower));
                    if (isFollower) {
                        queue.count("followers");
                    }
                    queue.count(count == 1 ? "deliveries" : count < SimQueueOptions.DELIVERY_LIMIT ? "redeliveries" : "last deliveries");
                    if (servedIn == null) {
                        queue.count("deliveries around a leader change");
                    }
                }
            });
        });
    }

    private void responded(short sessionError) {
        waiting = false;
        if (sessionError == Errors.NONE.code()) {
            sessionEpochs.merge(leader, 1, Integer::sum);
            if (!queue.isDraining() && random.nextInt(8) > 0) { // so that requests are also in flight within the long steps of a run
                queue.schedule(random.nextInt(random.nextBoolean() ? 5 : 200), this::pollUnlessDraining);
            }
        } else {
            sessionEpochs.remove(leader);
        }
    }

    private void take(PartitionData data) {
        data.acquiredRecords().forEach(range -> {
            for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                held.put(offset, false);
                deliveryCounts.put(offset, (int) range.deliveryCount());
            }
        });
        for (LogEntry entry : held.isEmpty() ? List.<LogEntry>of() : LogEntry.of((MemoryRecords) data.records())) {
            if (held.containsKey(entry.offset()) && !entry.isMarker()) {
                held.put(entry.offset(), true);
                queue.received(partition, entry);
            }
        }
    }

    private void complete() {
        int choice = queue.isDraining() ? 9 : random.nextInt(10);
        if (choice == 0) {
            held.clear(); // their locks expire
        } else if (choice <= 3) {
            acknowledge(choice == 1 ? AcknowledgeType.REJECT : AcknowledgeType.RELEASE);
        } else if (branch != null && held.containsValue(true)) {
            List<Long> offsets = held.keySet().stream().filter(held::get).toList();
            offsets.forEach(held::remove);
            branch.begin(leader, partition, offsets, Map.copyOf(deliveryCounts), term);
        } else {
            acknowledge(AcknowledgeType.ACCEPT);
        }
    }

    private void acknowledge(AcknowledgeType type) {
        boolean releases = type == AcknowledgeType.RELEASE;
        boolean isUncounted = releases && random.nextInt(4) == 0;
        int backoffMs = releases && random.nextBoolean() ? random.nextInt(3_000) : 0;
        ShareAcknowledgeRequestData request = request(isUncounted ? PrivateAcknowledgeTypes.RELEASE_UNCOUNTED : type.id, backoffMs);
        List<Long> offsets = held.keySet().stream().filter(held::get).toList();
        held.clear();
        QueueHistory history = queue.of(partition);
        Moment sent = history.now();
        Map<Long, Integer> counts = Map.copyOf(deliveryCounts);
        Object heldIn = term;
        queue.maybeLoseNextWrite(leader);
        waiting = true;
        queue.client.send(leader, 2, () -> {
            history.add(offsets, releases ? ReferenceQueue::releasing : type == AcknowledgeType.ACCEPT
                    ? (model, offset, now) -> model.accepting(offset) : (model, offset, now) -> model.rejecting(offset));
            return request;
        }, ShareAcknowledgeResponseData.class, response -> {
            responded(response.errorCode());
            if (response.errorCode() != Errors.NONE.code()
                    || response.responses().iterator().next().partitions().get(0).errorCode() != Errors.NONE.code()) {
                return;
            }
            if (!releases) {
                history.add(offsets, type == AcknowledgeType.ACCEPT ? ReferenceQueue::accepted : ReferenceQueue::finished);
            } else if (!isUncounted) {
                history.add(offsets, (model, offset, now) -> model.released(offset, counts.get(offset), backoffMs, null, sent, now));
            } else if (heldIn != null) {
                history.add(offsets, (model, offset, now) -> model.released(offset, 0, backoffMs, heldIn, sent, now));
            }
            queue.count(!releases ? "acknowledgements" : isUncounted ? "uncounted releases" : backoffMs > 0 ? "releases with a backoff" : "releases");
        }, () -> responded(Errors.NETWORK_EXCEPTION.code()));
    }

    private ShareAcknowledgeRequestData request(byte type, int backoffMs) {
        List<AcknowledgementBatch> batches = new ArrayList<>();
        held.forEach((offset, hasRecord) -> batches.add(new AcknowledgementBatch().setFirstOffset(offset).setLastOffset(offset)
                .setAcknowledgeTypes(List.of(hasRecord ? type : GAP))));
        if (backoffMs > 0) {
            byte[] pause = ByteBuffer.allocate(Integer.BYTES).putInt(backoffMs).array();
            batches.forEach(batch -> batch.unknownTaggedFields().add(new RawTaggedField(PrivateAcknowledgeTypes.BACKOFF_TAG, pause)));
        }
        AcknowledgeTopic topic = new AcknowledgeTopic().setTopicId(queue.topicId);
        topic.partitions().add(new AcknowledgePartition().setPartitionIndex(partition.partition()).setAcknowledgementBatches(batches));
        ShareAcknowledgeRequestData request = new ShareAcknowledgeRequestData().setGroupId(GROUP).setMemberId(memberId)
                .setShareSessionEpoch(sessionEpochs.getOrDefault(leader, 0));
        request.topics().add(topic);
        if (type == PrivateAcknowledgeTypes.RELEASE_UNCOUNTED) {
            request.unknownTaggedFields().add(new RawTaggedField(PrivateAcknowledgeTypes.TAG, new byte[0]));
        }
        return request;
    }
}
