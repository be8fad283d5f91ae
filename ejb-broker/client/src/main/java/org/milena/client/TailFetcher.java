package org.milena.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.client.TailedTopic.Demand;

/**
 * Fetches for any number of {@link TopicTail}s, of any topics, with one thread and at most three requests under way to each broker.
 *
 * <p>Tails at the same offset share a fetch. One whose listener has no room falls behind, later catches up with fetches of its own offset, and then
 * shares the others' again. One thread at a time polls; {@link #add} and {@link #wake} are for any thread.
 */
public final class TailFetcher {

    /** With more partitions at a broker, the active ones are fetched apart, so that not every record costs a request for all of them. */
    private static final int FEW_PARTITIONS = 32;

    /** In an outage, many topics are due for a refresh, and each poll tries one. */
    private static final long MIN_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** The kinds of fetches. A broker has at most one of each. */
    private enum Role {
        /** For offsets at which there are records. It returns at once, unless they are in remote storage. */
        CATCH_UP(500),
        /** For the ends of partitions. */
        WAITING(500),
        /** For the ends that the waiting fetch does not cover. It is short, because a further tail has to wait for it. */
        INTERIM(25);

        private final ConsumerConfig config;

        Role(int maxWaitMs) {
            ConsumerConfig usual = ConsumerConfig.of("unused", List.of("unused"));
            config = new ConsumerConfig(usual.groupId(), null, null, null, usual.topics(), null, usual.reset(), usual.maxPollIntervalMs(), 1,
                    maxWaitMs, usual.fetchMaxBytes(), usual.maxPartitionFetchBytes());
        }
    }

    private record Slot(int leader, Role role) {
    }

    /** @param withRoom the tails that had room when it was sent. They take the whole response */
    private record Fetch(BrokerConnection.Answer<ApiMessage> answer, Map<PartitionId, Demand> demands, Set<TopicTail> withRoom, long sentNanos) {
    }

    private final Cluster cluster;
    private final Cluster fetching;
    private final Queue<TopicTail> added = new ConcurrentLinkedQueue<>();
    private final Semaphore wakeups = new Semaphore(0);
    private final Map<String, TailedTopic> topics = new HashMap<>();
    private final Map<Slot, Fetch> fetches = new HashMap<>();
    /** Until then topics are described on the connections of the fetches, because the other client has had no response. */
    private long bypassUntilNanos = System.nanoTime();

    /**
     * @param cluster  the client of the tails
     * @param fetching a client that nothing else uses, because fetches wait on its connections
     */
    public TailFetcher(Cluster cluster, Cluster fetching) {
        this.cluster = cluster;
        this.fetching = fetching;
    }

    /** The tail is fed from the next poll on, until it is closed. */
    public void add(TopicTail tail) {
        added.add(tail);
        wake();
    }

    /** Ends the wait of the current or the next poll. */
    public void wake() {
        if (wakeups.availablePermits() == 0) {
            wakeups.release();
        }
    }

    /** Whether it has no tail, and no response is still to come. For the thread that polls. */
    public boolean isIdle() {
        return added.isEmpty() && topics.isEmpty() && fetches.isEmpty();
    }

    /** Sends the fetches that are needed, waits at most so long for a response, and passes its records on. */
    public void poll(long maxWaitMs) throws InterruptedException {
        updateTopics();
        send();
        long waitNanos = TimeUnit.MILLISECONDS.toNanos(maxWaitMs);
        for (TailedTopic topic : topics.values()) {
            waitNanos = Math.min(waitNanos, Math.max(MIN_RETRY_NANOS, topic.nanosUntilDue()));
        }
        if (wakeups.tryAcquire(waitNanos, TimeUnit.NANOSECONDS)) {
            wakeups.drainPermits();
        }
        for (Slot slot : List.copyOf(fetches.keySet())) {
            if (fetches.get(slot).answer.isThere()) {
                receive(fetches.remove(slot));
            }
        }
    }

    private void updateTopics() {
        for (TopicTail tail = added.poll(); tail != null; tail = added.poll()) {
            Topic described = tail.topic();
            topics.computeIfAbsent(described.name(), name -> new TailedTopic(cluster, described)).add(tail);
            fetching.learnBrokers(cluster);
        }
        topics.values().removeIf(topic -> !topic.removeClosedTails());
        boolean bypassed = bypassUntilNanos - System.nanoTime() > 0;
        for (TailedTopic topic : topics.values()) {
            if (!topic.refresh(bypassed ? fetching : cluster)) {
                bypassUntilNanos = System.nanoTime() + (bypassed ? 0 : TimeUnit.MILLISECONDS.toNanos(cluster.config().requestTimeoutMs()));
                break;
            }
        }
        if (!bypassed) {
            fetching.learnBrokers(cluster);
        }
    }

    private void send() {
        Set<TopicTail> withRoom = new HashSet<>();
        Map<Integer, List<Demand>> byLeader = new HashMap<>();
        for (TailedTopic topic : topics.values()) {
            for (Demand demand : topic.demands(withRoom)) {
                byLeader.computeIfAbsent(demand.leader(), leader -> new ArrayList<>()).add(demand);
            }
        }
        byLeader.forEach((leader, demands) -> {
            // Tails that are behind take turns, and so do partitions, because only the first one's batch may exceed the size limit.
            Collections.shuffle(demands);
            boolean few = demands.size() <= FEW_PARTITIONS;
            try {
                send(new Slot(leader, Role.CATCH_UP), demands, Demand::behind, withRoom);
                send(new Slot(leader, Role.WAITING), demands, demand -> !demand.behind() && (few || !demand.active()), withRoom);
                Fetch waiting = fetches.get(new Slot(leader, Role.WAITING));
                send(new Slot(leader, Role.INTERIM), demands, demand -> !demand.behind() && !covers(waiting, demand), withRoom);
            } catch (ClientException e) {
                demands.forEach(demand -> demand.topic().failed(demand, e));
            }
        });
    }

    private static boolean covers(Fetch fetch, Demand demand) {
        Demand fetched = fetch == null ? null : fetch.demands.get(demand.id());
        return fetched != null && fetched.topic() == demand.topic() && fetched.offset() <= demand.offset();
    }

    /** A request has one offset for each partition. Near the end that is the lowest, whose response serves the others too. */
    private void send(Slot slot, List<Demand> all, Predicate<Demand> included, Set<TopicTail> withRoom) throws ClientException {
        if (fetches.containsKey(slot)) {
            return;
        }
        Map<PartitionId, Demand> demands = new LinkedHashMap<>();
        for (Demand demand : all) {
            if (included.test(demand)) {
                demands.merge(demand.id(), demand, (first, other) -> first.behind() || first.offset() <= other.offset() ? first : other);
            }
        }
        if (demands.isEmpty()) {
            return;
        }
        Map<PartitionId, Long> offsets = new LinkedHashMap<>();
        demands.forEach((id, demand) -> offsets.put(id, demand.offset()));
        BrokerConnection leader = fetching.leader(slot.leader, Deadline.after(TailedTopic.REQUEST_MS));
        long sentNanos = System.nanoTime();
        BrokerConnection.Answer<ApiMessage> answer = FetchRequests.send(leader, slot.role.config, offsets, IsolationLevel.READ_UNCOMMITTED);
        fetches.put(slot, new Fetch(answer, demands, withRoom, sentNanos));
        answer.arrival().whenComplete((frame, failure) -> wake());
    }

    private static void receive(Fetch fetch) {
        FetchResponseData response;
        try {
            response = FetchRequests.await(fetch.answer, Deadline.after(0));
        } catch (ClientException e) {
            fetch.demands.values().forEach(demand -> demand.topic().failed(demand, e));
            return;
        }
        for (FetchableTopicResponse topic : response.responses()) {
            for (PartitionData data : topic.partitions()) {
                Demand demand = fetch.demands.get(new PartitionId(topic.topicId(), data.partitionIndex()));
                demand.topic().read(demand, data, tail -> fetch.withRoom.contains(tail) || tail.listener().hasRoom(), fetch.sentNanos);
            }
        }
    }
}
