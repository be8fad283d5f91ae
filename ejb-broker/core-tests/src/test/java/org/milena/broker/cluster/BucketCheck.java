package org.milena.broker.cluster;

import static org.milena.broker.cluster.Invariant.BUCKET;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.milena.broker.remote.StoredManifest;
import org.milena.broker.remote.StoredManifest.Segment;

/** The checks of a partition's objects that hold whatever records it has. */
record BucketCheck(SimBucket bucket, String prefix) {

    StoredManifest manifest() {
        return StoredManifest.latest(bucket.objects, prefix);
    }

    /** The objects of the latest manifest exist, and cover its offsets without a gap or an overlap. */
    void assertIntact() {
        assertContiguous();
        StoredManifest manifest = manifest();
        manifest.liveKeys().forEach(key -> BUCKET.check(bucket.objects.containsKey(key) && !manifest.garbage().contains(key),
                () -> key + " is deleted or garbage, and needed by " + manifest));
    }

    void assertContiguous() {
        StoredManifest manifest = manifest();
        long next = manifest.logStartOffset();
        for (Segment segment : manifest.segments()) {
            boolean isFirst = segment == manifest.segments().get(0);
            BUCKET.check((isFirst ? segment.baseOffset() <= next : segment.baseOffset() == next) && segment.endOffset() > next,
                    () -> segment + " does not continue its predecessor in " + manifest);
            next = segment.endOffset();
        }
        BUCKET.check(next == manifest.endOffset(), () -> "the segments do not reach the end of " + manifest);
    }

    MemoryRecords records(Segment segment) {
        return MemoryRecords.readableRecords(ByteBuffer.wrap(bucket.objects.get(segment.key()), 0, segment.recordBytes()));
    }

    /** The objects other than manifests that the latest manifest does not need. */
    List<String> unneeded() {
        List<String> live = manifest().liveKeys();
        return bucket.keys(prefix).stream().filter(key -> !key.contains(StoredManifest.DIRECTORY) && !live.contains(key)).toList();
    }
}
