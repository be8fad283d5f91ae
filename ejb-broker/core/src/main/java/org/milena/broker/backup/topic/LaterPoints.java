package org.milena.broker.backup.topic;

import static org.milena.broker.backup.restore.RestoreContext.await;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.Catalog;
import org.milena.broker.backup.format.ChainId;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.Snapshot;

/** Reads what follows a recovery point in one topic, from the points after it. It blocks, and is used by one thread at a time. */
final class LaterPoints {

    private final PointRecords first;
    private final String topic;
    /** The last point of each chain that has been read. */
    private final Map<ChainId, Snapshot> positions = new HashMap<>();
    private long pointsRead;

    LaterPoints(PointRecords first, String topic) {
        this.first = first;
        this.topic = topic;
        positions.put(first.point().id().chain(), first.point());
    }

    /** Reads about as many points as all calls before. Returns false if the bucket has no further point yet. */
    boolean readMore(Consumer<ByteBuffer> receiver) {
        BackupBucket bucket = first.bucket();
        for (BackupBucket.Chain chain : await(bucket.chains())) {
            if (chain.isExpired() || chain.id().compareTo(first.point().id().chain()) < 0) {
                continue;
            }
            Snapshot position = positions.get(chain.id());
            long read = position == null ? 0 : position.id().number();
            long next = Math.min(await(bucket.lastNumber(chain.id())), read + pointsRead + 1);
            if (next > read) {
                Snapshot target = await(bucket.snapshot(chain.id().point(next)));
                new PointRecords(bucket, target, first.checkWanted())
                        .read(ends(position), read + 1, (partition, batches) -> receiver.accept(batches));
                positions.put(chain.id(), target);
                pointsRead += next - read;
                return true;
            }
        }
        return false;
    }

    /** @param position null for a chain that has not been read */
    private Map<PartitionId, Long> ends(Snapshot position) {
        Snapshot point = first.point();
        return point.catalog().topic(topic).stream().flatMap(Catalog.Topic::partitionIds).collect(Collectors.toMap(partition -> partition,
                partition -> Math.max(point.copy(partition).endOffset(), position == null ? 0 : position.copy(partition).endOffset())));
    }
}
