package org.milena.broker.handler.offsets;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.handler.AccessCheck;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.handler.offsets.BacklogMessages.Backlog;
import org.milena.broker.handler.offsets.BacklogMessages.Position;
import org.milena.broker.log.DownloadWait;
import org.milena.broker.log.MaxTimestamps;
import org.milena.broker.log.RemoteReadException;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.time.BrokerClock;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.DescribeBacklogsRequestData;
import org.milena.protocol.message.DescribeBacklogsResponseData;

/**
 * DescribeBacklogs: a Milena extension of Kafka's protocol that returns the offset range of each partition, and the age of the first record at or
 * after a given offset. Together they give a consumer's lag in records and in time. Version 1 adds an upper bound for the partition's
 * timestamps, with which a search for the newest records skips most partitions. An age that needs remote storage is unknown unless its download
 * is quick; the offsets never depend on it.
 */
public final class BacklogHandler implements RequestHandler<DescribeBacklogsRequestData> {

    private static final System.Logger LOG = System.getLogger(BacklogHandler.class.getName());
    /** Well below the second for which the overview waits for another broker. */
    private static final long DOWNLOAD_WAIT_MS = 200;

    private final ReplicaManager replicas;
    private final BrokerClock clock;

    private BacklogHandler(ReplicaManager replicas, BrokerClock clock) {
        this.replicas = replicas;
        this.clock = clock;
    }

    public static Api<DescribeBacklogsRequestData, DescribeBacklogsResponseData> api(ReplicaManager replicas, BrokerClock clock) {
        return new Api<>(ApiSpec.of(PrivateApiKey.DESCRIBE_BACKLOGS),
                Routing.leader(request -> BacklogMessages.positions(request).get(0).partition()),
                AccessRule.perTopicInHandler(Operation.DESCRIBE,
                        request -> BacklogMessages.positions(request).stream().map(position -> position.partition().topic())),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                new BacklogHandler(replicas, clock));
    }

    @Override
    public void handle(RequestContext context, DescribeBacklogsRequestData request) {
        List<Position> positions = BacklogMessages.positions(request);
        boolean withMaxTimestamps = context.apiVersion() >= 1;
        Backlog[] backlogs = new Backlog[positions.size()];
        AtomicInteger pending = new AtomicInteger(1); // the disk reads in progress, plus one until the loop below has ended
        DownloadWait downloads = new DownloadWait(context::schedule, DOWNLOAD_WAIT_MS);
        Runnable completeOne = () -> {
            if (pending.decrementAndGet() == 0) {
                downloads.close();
                context.reply(BacklogMessages.response(backlogs));
            }
        };
        Predicate<String> denied = AccessCheck.deniedTopics(context, Operation.DESCRIBE);
        for (int i = 0; i < backlogs.length; i++) {
            int index = i;
            Position position = positions.get(i);
            if (denied.test(position.partition().topic())) {
                backlogs[i] = Backlog.failed(Errors.TOPIC_AUTHORIZATION_FAILED);
                continue;
            }
            try {
                Partition partition = replicas.partition(position.partition().topic(), position.partition().partition());
                if (withMaxTimestamps && !partition.knowsCommitted()) {
                    backlogs[i] = Backlog.failed(Errors.OFFSET_NOT_AVAILABLE);
                    continue;
                }
                Backlog bounds = readBounds(partition);
                backlogs[i] = bounds;
                boolean needsAge = position.offset() != BacklogMessages.NO_OFFSET && position.offset() < bounds.highWatermark();
                if (needsAge || withMaxTimestamps) {
                    pending.incrementAndGet();
                    downloads.run(() -> {
                        Backlog backlog = needsAge ? withAge(partition, position.offset(), bounds, clock) : bounds;
                        return withMaxTimestamps ? backlog.withMaxTimestamp(readMaxTimestamp(partition)) : backlog;
                    }, partition::executeRead).whenComplete((backlog, remoteError) -> {
                        backlogs[index] = remoteError == null ? backlog : bounds.withUnknownAge();
                        completeOne.run();
                    });
                }
            } catch (ApiException e) {
                backlogs[i] = Backlog.failed(Errors.forException(e));
            }
        }
        completeOne.run();
    }

    /** Returns the backlog of a partition that this broker leads, without a request. Does not block, and fails if it needs a download. */
    public static CompletableFuture<Backlog> read(Partition partition, long offset, BrokerClock clock) {
        return CompletableFuture.supplyAsync(() -> withAge(partition, offset, readBounds(partition), clock), partition::executeRead);
    }

    /** Returns the offsets without reading the disk. The age is 0, which means that there is no record to read. */
    private static Backlog readBounds(Partition partition) {
        return new Backlog(Errors.NONE, partition.log().logStartOffset(), partition.highWatermark(), partition.lastStableOffset(), 0);
    }

    /**
     * Adds the age of the first committed record from {@code offset} on. If there is none below the last stable offset, the first record between it
     * and the high watermark is used. Reads the disk.
     *
     * @throws RemoteReadException the record is in remote storage and not cached
     */
    private static Backlog withAge(Partition partition, long offset, Backlog bounds, BrokerClock clock) {
        try {
            OptionalLong committed = partition.log().timestampFrom(offset, bounds.stableOffset());
            if (committed.isPresent()) {
                return new Backlog(Errors.NONE, bounds.logStartOffset(), bounds.highWatermark(), bounds.stableOffset(),
                        age(committed.getAsLong(), clock));
            }
            OptionalLong unstable = partition.log().timestampFrom(Math.max(offset, bounds.stableOffset()), bounds.highWatermark());
            return new Backlog(Errors.NONE, bounds.logStartOffset(), bounds.highWatermark(), Math.min(offset, bounds.stableOffset()),
                    unstable.isEmpty() ? 0 : age(unstable.getAsLong(), clock));
        } catch (RemoteReadException e) {
            throw e;
        } catch (ApiException e) {
            return Backlog.failed(Errors.forException(e));
        } catch (RuntimeException | Error e) { // e.g. a codec whose native library can't be loaded
            LOG.log(Level.ERROR, "The timestamp of the record at offset " + offset + " of " + partition.topicPartition() + " cannot be read, so the "
                    + "lag in time is unknown", e);
            return Backlog.failed(Errors.UNKNOWN_SERVER_ERROR);
        }
    }

    /**
     * Must be called after the offsets are read, so that it covers every record below them. A failure is not reported, because the caller then reads
     * the partition and gets the error from that read.
     */
    private static long readMaxTimestamp(Partition partition) {
        try {
            return MaxTimestamps.upperBound(partition.log());
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "The largest timestamp of " + partition.topicPartition() + " cannot be read", e);
            return BacklogMessages.UNKNOWN_MAX_TIMESTAMP;
        }
    }

    /** Returns at least 1 even for a timestamp in the future, because 0 means that there is no record. */
    private static long age(long timestamp, BrokerClock clock) {
        return timestamp < 0 ? BacklogMessages.UNKNOWN_AGE : Math.max(1, clock.millis() - timestamp);
    }
}
