package org.milena.broker.cache.store;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.milena.broker.cache.ChunkStore;
import org.milena.broker.cache.SegmentCache;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * Keeps one Infinispan cache for each set of brokers that has partitions together with this one, and tells the segment cache which to use. Until a
 * group's cache runs, and for partitions with one replica, chunks stay in a store of this broker alone.
 *
 * <p>Threading: {@link #review} and {@link #close} wait for other brokers, and run on one thread that does nothing else.
 */
public final class ReplicaGroups implements SegmentCache.Stores, AutoCloseable {

    private static final Logger LOG = System.getLogger(ReplicaGroups.class.getName());

    /** Those with the most partitions; a cache takes a tenth of a second to start, and some memory. */
    private static final int MOST_GROUPS = 32;
    /** Infinispan refuses a size that does not hold its own hash table, or that overflows. */
    private static final long MIN_GROUP_BYTES = 1 << 20;
    private static final long MAX_GROUP_BYTES = 1L << 40;
    /** Reviews that are left out after a failure. */
    private static final int REST_AFTER_FAILURE = 20;

    private final SegmentCache cache;
    private final ChunkStore local;
    private final CacheLink link;
    private final Supplier<MetadataImage> metadata;
    private final SegmentCache.Logs logs;
    private final ThreadFactory threads;
    private final Map<List<Integer>, GroupStore> started = new HashMap<>();
    /** Those that have got what the other members hold, and are used. */
    private final Map<List<Integer>, GroupStore> ready = new ConcurrentHashMap<>();
    /** The topology under which each was last reconciled. */
    private final Map<GroupStore, Integer> reconciled = new HashMap<>();
    /** Null until there is a group, and while the cache is off. */
    private Grid grid;
    private Map<Uuid, TopicImage> seenTopics;
    private List<List<Integer>> wanted = List.of();
    /** Of the segment cache, when the caches were started. */
    private long limit;
    private int rest;
    private boolean hasFailed;

    public ReplicaGroups(SegmentCache cache, ChunkStore local, CacheLink link, Supplier<MetadataImage> metadata, SegmentCache.Logs logs,
            ThreadFactory threads) {
        this.cache = cache;
        this.local = local;
        this.link = link;
        this.metadata = metadata;
        this.logs = logs;
        this.threads = threads;
    }

    @Override
    public ChunkStore of(Uuid topicId, int partition) {
        TopicImage topic = metadata.get().topic(topicId);
        GroupStore store = topic == null || partition >= topic.partitions().size() ? null : ready.get(group(topic.partitions().get(partition)));
        return store == null ? local : store;
    }

    /** One that is moving counts as arrived, so that no cache is started for the replicas that it has on the way. */
    private static List<Integer> group(PartitionImage partition) {
        return partition.reassignment().after(partition.replicas()).stream().sorted().toList();
    }

    /** Twice a second: starts and stops caches as partitions come and go, and has the segment cache take what other members have sent. */
    public void review() {
        if (rest > 0) {
            rest--;
            return;
        }
        try {
            follow();
            hasFailed = false;
        } catch (RuntimeException | LinkageError e) {
            LOG.log(hasFailed ? Level.DEBUG : Level.WARNING, "The segment cache cannot be shared with other brokers. This broker caches only the "
                    + "records that it appends, and will retry. No data is lost", e);
            hasFailed = true;
            rest = REST_AFTER_FAILURE;
            closeAfterFailure();
        }
    }

    /** A review that fails would be the last one. */
    private void closeAfterFailure() {
        try {
            close();
        } catch (RuntimeException | LinkageError e) {
            LOG.log(Level.DEBUG, "Infinispan did not stop cleanly", e);
        }
    }

    private void follow() {
        if (limit != cache.limit()) { // a cache of Infinispan keeps the size that it was started with
            stopAllBut(List.of());
            limit = cache.limit();
        }
        if (limit == 0) {
            close();
            return;
        }
        MetadataImage image = metadata.get();
        if (image.topicsById() != seenTopics) {
            seenTopics = image.topicsById();
            wanted = groups(image);
        }
        stopAllBut(wanted);
        boolean isSettled = true;
        for (Map.Entry<List<Integer>, GroupStore> each : started.entrySet()) {
            isSettled &= reconcile(each.getKey(), each.getValue()) || ready.containsKey(each.getKey());
        }
        if (isSettled) { // one at a time, as each may be sent as much as the whole limit
            wanted.stream().filter(group -> !started.containsKey(group)).findFirst().ifPresent(group -> start(group, image.clusterId()));
        }
    }

    private List<List<Integer>> groups(MetadataImage image) {
        Map<List<Integer>, Long> sizes = image.topicsById().values().stream().flatMap(topic -> topic.partitions().stream())
                .map(ReplicaGroups::group).filter(group -> group.size() > 1 && group.contains(link.self()))
                .collect(Collectors.groupingBy(group -> group, Collectors.counting()));
        return sizes.keySet().stream().sorted(Comparator.comparing(sizes::get).reversed()).limit(MOST_GROUPS).toList();
    }

    private void start(List<Integer> group, String clusterId) {
        if (grid == null) {
            grid = new Grid(link, clusterId, threads);
        }
        started.put(group, grid.start(group, 2 * Math.max(MIN_GROUP_BYTES, Math.min(limit, MAX_GROUP_BYTES))));
    }

    /** Returns false while the group's content is on its way. */
    private boolean reconcile(List<Integer> group, GroupStore store) {
        int topology = store.settledTopology();
        if (topology >= 0 && !Integer.valueOf(topology).equals(reconciled.put(store, topology))) {
            if (ready.put(group, store) == null) {
                cache.rearrange();
            }
            cache.reconcile(store, logs).join();
        }
        return topology >= 0;
    }

    private void stopAllBut(List<List<Integer>> kept) {
        if (ready.keySet().retainAll(kept)) {
            cache.rearrange().join();
        }
        for (List<Integer> group : List.copyOf(started.keySet())) {
            if (!kept.contains(group)) {
                GroupStore store = started.remove(group);
                reconciled.remove(store);
                grid.stop(store);
            }
        }
    }

    /** The caches that this broker uses, each by its brokers, with the number of those that hold it now. */
    public Map<List<Integer>, Integer> members() {
        return ready.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().members()));
    }

    /** Stops Infinispan; a later {@link #review} starts it again. */
    @Override
    public void close() {
        ready.clear();
        cache.rearrange().join();
        started.values().forEach(GroupStore::shut);
        started.clear();
        reconciled.clear();
        Grid stopping = grid;
        grid = null;
        if (stopping != null) {
            stopping.close();
        }
    }
}
