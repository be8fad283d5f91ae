package org.milena.broker.cluster;

import static org.milena.broker.cluster.Invariant.BUCKET;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.milena.broker.remote.StoredManifest;
import org.milena.broker.remote.StoredManifest.Segment;
import org.milena.broker.group.SimWorld;

/**
 * Follows the manifests of one partition, and checks that remote records leave it only by retention, by DeleteRecords, or because a leader's
 * acknowledged records have taken their offsets. That may happen only to records which the leader could not have seen before it wrote.
 */
final class UploadHistory {

    /** A call that has seen an object may have its effect this much later. */
    private static final long IN_FLIGHT_MS = 2L * SimBucket.MAX_LATE_MS;

    private final SimWorld world;
    private final BucketCheck objects;
    private final long retentionMs;
    private final IntPredicate isCurrentEpoch;
    private final Map<String, List<LogEntry>> contents = new HashMap<>();
    private final Map<LogEntry, Long> timestamps = new HashMap<>();
    private final Map<String, Long> lostMs = new HashMap<>();
    /** The records that a leader may have overlooked. */
    private final Set<LogEntry> unseen = new HashSet<>();
    private final Set<LogEntry> acknowledged = new HashSet<>();
    private final Set<String> displacedObjects = new HashSet<>();
    private NavigableMap<Long, LogEntry> records = new TreeMap<>();
    private StoredManifest manifest;
    private long deletedBelow;
    /** The highest log start offset of a manifest that may have been lost since. */
    private long expiredBeforeLoss;
    private int displacements;
    /** The calls that were made before the last loss of manifests. One of them may create a manifest whose number is free again. */
    private List<SimBucket.Call> callsBeforeLoss = List.of();

    /** @param isCurrentEpoch whether a leader in this epoch has not been replaced */
    UploadHistory(SimWorld world, BucketCheck objects, long retentionMs, IntPredicate isCurrentEpoch) {
        this.world = world;
        this.objects = objects;
        this.retentionMs = retentionMs;
        this.isCurrentEpoch = isCurrentEpoch;
        this.manifest = objects.manifest();
    }

    /** The records of the latest manifest, by offset. */
    NavigableMap<Long, LogEntry> records() {
        return records;
    }

    StoredManifest manifest() {
        return manifest;
    }

    int displacements() {
        return displacements;
    }

    void onAcknowledged(LogEntry entry) {
        acknowledged.add(entry);
    }

    void allowDeletionBelow(long offset) {
        deletedBelow = Math.max(deletedBelow, offset);
    }

    /** A restored cluster has started while it could not rely on the bucket. */
    void onUnseen() {
        unseen.addAll(records.values());
    }

    boolean mayBeGone(LogEntry entry, long timestamp) {
        return entry.offset() < deletedBelow || retentionMs >= 0 && world.millis() - timestamp > retentionMs;
    }

    /** Removes objects, as a wrong lifecycle rule does. */
    void lose(List<String> keys) {
        if (keys.stream().anyMatch(key -> key.contains(StoredManifest.DIRECTORY))) {
            callsBeforeLoss = List.copyOf(objects.bucket().calls);
        }
        expiredBeforeLoss = Math.max(expiredBeforeLoss, manifest.logStartOffset());
        keys.forEach(key -> lostMs.put(key, world.millis()));
        keys.forEach(objects.bucket().objects::remove);
        manifest = objects.manifest();
        records = recordsOf(manifest);
    }

    boolean hasLostObjects() {
        return !lostMs.isEmpty();
    }

    /** Whether a broker may still believe that the object exists. */
    private boolean wasJustThere(String key) {
        return objects.bucket().objects.containsKey(key) || lostMs.containsKey(key) && world.millis() - lostMs.get(key) <= IN_FLIGHT_MS;
    }

    /** A replica has deleted its own copy of a record. */
    void onDeletedLocally(int broker, long offset) {
        boolean isUploaded = contents.entrySet().stream()
                .anyMatch(object -> wasJustThere(object.getKey()) && object.getValue().stream().anyMatch(entry -> entry.offset() == offset));
        BUCKET.check(isUploaded || offset < expiredBeforeLoss || offset < Math.max(deletedBelow, manifest.logStartOffset()),
                () -> "broker " + broker + " has deleted offset " + offset + ", which is in no object");
    }

    void onChange(SimBucket.Call call, boolean isOfRunningCluster) {
        if (call.createsSegment()) {
            return;
        }
        displacedObjects.forEach(key -> BUCKET.check(objects.bucket().objects.containsKey(key) || lostMs.containsKey(key),
                () -> "the displaced object " + key + " is deleted"));
        StoredManifest before = manifest;
        NavigableMap<Long, LogEntry> recordsBefore = records;
        manifest = objects.manifest();
        if (manifest.equals(before)) {
            return;
        }
        Set<String> listedBefore = new HashSet<>(before.liveKeys());
        manifest.liveKeys().forEach(key -> BUCKET.check(listedBefore.contains(key) || wasJustThere(key) || callsBeforeLoss.contains(call),
                () -> "a manifest has begun to list the missing object " + key));
        objects.assertContiguous();
        records = recordsOf(manifest);
        if (!isOfRunningCluster || !isCurrentEpoch.test(manifest.leaderEpoch())) {
            records.values().stream().filter(entry -> !entry.equals(recordsBefore.get(entry.offset()))).forEach(unseen::add);
        }
        List<LogEntry> removed = recordsBefore.values().stream()
                .filter(entry -> !entry.equals(records.get(entry.offset())) && !mayBeGone(entry, timestamps.get(entry))).toList();
        if (!removed.isEmpty()) {
            checkDisplacement(before, removed);
        }
    }

    private void checkDisplacement(StoredManifest before, List<LogEntry> removed) {
        long first = removed.get(0).offset();
        long last = removed.get(removed.size() - 1).offset();
        BUCKET.check(hasLostObjects() || removed.stream().anyMatch(unseen::contains),
                () -> "offsets " + first + " to " + last + " are removed, although they were in the bucket before the leader wrote");
        BUCKET.check(acknowledged.stream().anyMatch(entry -> !removed.contains(entry)),
                () -> "offsets " + first + " to " + last + " are removed, although no acknowledged record has taken them");
        displacements++;
        if (hasLostObjects()) { // A late write of a lost manifest also removes records.
            return;
        }
        before.segments().stream().filter(segment -> segment.endOffset() > first && segment.baseOffset() <= last).map(Segment::key)
                .forEach(displacedObjects::add);
    }

    private NavigableMap<Long, LogEntry> recordsOf(StoredManifest stored) {
        NavigableMap<Long, LogEntry> all = new TreeMap<>();
        for (Segment segment : stored.segments()) {
            contentOf(segment).stream().filter(entry -> entry.offset() >= stored.logStartOffset() && entry.offset() < segment.endOffset())
                    .forEach(entry -> all.put(entry.offset(), entry));
        }
        return all;
    }

    /** Empty for an object that was lost before any manifest listed it. */
    private List<LogEntry> contentOf(Segment segment) {
        if (!contents.containsKey(segment.key()) && objects.bucket().objects.containsKey(segment.key())) {
            List<Long> times = new ArrayList<>();
            objects.records(segment).batches().forEach(batch -> times.add(batch.maxTimestamp()));
            List<LogEntry> entries = LogEntry.of(objects.records(segment));
            for (int i = 0; i < entries.size(); i++) {
                timestamps.put(entries.get(i), times.get(i));
            }
            contents.put(segment.key(), entries);
        }
        return contents.getOrDefault(segment.key(), List.of());
    }
}
