package org.milena.broker.backup.topic;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.Catalog;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.backup.restore.PointFinder;
import org.milena.broker.backup.restore.Selection;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.objects.ObjectStoreException;

/** Finds recovery points for an operator's request. Thread-safe; nothing blocks. */
public record PointLookup(BackupBucket bucket, Executor blocking) {

    static final String BACKUP_IS_OFF = "The backup is off on this broker. Set " + BackupKeys.INTERVAL_MS + " on all brokers. A rehearsal restores "
            + "no single topics";

    static PointLookup require(Optional<PointLookup> lookup) {
        return lookup.orElseThrow(() -> new InvalidRequestException(BACKUP_IS_OFF));
    }

    /** Whether the broker or a service owns the topic's content. */
    static boolean isReserved(String topic) {
        return !Catalog.Topic.belongsToUsers(topic);
    }

    static long records(Snapshot point, Catalog.Topic topic) {
        return topic.partitionIds().map(point::copy).mapToLong(copy -> copy.endOffset() - copy.logStartOffset()).sum();
    }

    /** Fails with one of Kafka's exceptions, which names the cause. */
    CompletableFuture<Snapshot> find(Supplier<Selection> selection) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                Selection wanted = selection.get();
                Snapshot point = new PointFinder(bucket).find(new Selection(wanted.point(), wanted.atMs(), wanted.point() != null));
                if (!point.header().isComplete()) {
                    throw new InvalidRequestException("Recovery point " + point.id() + " is partial, so it may split transactions. Choose another");
                }
                return point;
            } catch (BackupException e) {
                throw new InvalidRequestException(e.getMessage(), e);
            } catch (ObjectStoreException e) {
                throw new KafkaStorageException("The bucket cannot be read: " + e.getMessage(), e);
            }
        }, blocking);
    }
}
