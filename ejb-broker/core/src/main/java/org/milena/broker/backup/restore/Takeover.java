package org.milena.broker.backup.restore;

import static org.milena.broker.backup.restore.RestoreContext.await;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.Catalog;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.format.Generations;
import org.milena.broker.backup.format.PointHeader;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.controller.recovery.StartupReconciliation;
import org.milena.broker.metadata.BucketOwner;
import org.milena.broker.metadata.Reconciliation;
import org.milena.broker.remote.RemoteTakeover;
import org.milena.broker.remote.Slots;
import org.milena.broker.time.BrokerClock;

/** The first server's changes to the bucket: it starts a generation, which fences the cluster before, and takes tiered storage back to the point. */
final class Takeover {

    /** A generation and the numbers that no earlier one has used. */
    record Start(long generation, Generations.Origin origin) {
    }

    /** Allows for the clocks of two sites. */
    private static final long CLOCK_MARGIN_MS = 60_000;
    private static final long IDS_PER_MS = 1_000;
    /**
     * More producer ids than a generation issues before its clock has passed its floor. It is far less than the margin, which must not add up: a
     * promotion without the bucket has only the time to go by.
     */
    private static final long IDS_PER_GENERATION = 1_000_000;

    private final PointFinder finder;
    private final BackupBucket bucket;
    private final RestoreState state;
    private final BrokerClock clock;

    Takeover(BackupBucket bucket, RestoreState state, BrokerClock clock) {
        this.finder = new PointFinder(bucket);
        this.bucket = bucket;
        this.state = state;
        this.clock = clock;
    }

    /** For a cluster that does not register its generation. */
    static Start unregistered(RestoreState state, BrokerClock clock) {
        return new Start(state.ready().generation() + 1, origin(state, 0, Stream.of(state.point().header()), Optional.empty(), clock));
    }

    private static Generations.Origin origin(RestoreState state, long token, Stream<PointHeader> points, Optional<Generations.Origin> previous,
                                             BrokerClock clock) {
        List<PointHeader> known = points.toList();
        int usedEpoch = known.stream().mapToInt(PointHeader::maxEpoch).reduce(previous.map(Generations.Origin::epochFloor).orElse(0), Math::max);
        if (usedEpoch > Integer.MAX_VALUE - 2 * StartupReconciliation.EPOCHS_WITHOUT_RECORDS) {
            throw new BackupException("This cluster has been restored too often: its leader epochs are used up. Copy its topics to a new cluster");
        }
        long latestMs = known.stream().mapToLong(PointHeader::timeMs).reduce(clock.millis(), Math::max);
        long byTime = (latestMs + CLOCK_MARGIN_MS) * IDS_PER_MS;
        long byPrevious = previous.map(origin -> origin.producerIdFloor() + IDS_PER_GENERATION).orElse(0L);
        return new Generations.Origin(state.point().id(), clock.millis(), token, usedEpoch + StartupReconciliation.EPOCHS_WITHOUT_RECORDS,
                Math.max(byTime, byPrevious));
    }

    /**
     * Changes nothing.
     *
     * @param token of an import that was interrupted, or a new one
     * @throws BackupException if starting could replace a cluster that the operator does not know to be running
     */
    Start plan(long token) {
        PointFinder.Tip tip = finder.tip();
        Generations.Generation latest = tip.generation();
        if (tip.chain() == null) {
            throw new BackupException("The bucket has no recovery points of cluster " + state.clusterId() + ". Check " + ObjectStoreKeys.URL);
        }
        Optional<Generations.Origin> origin = finder.originOf(latest);
        if (!latest.isPending() && origin.filter(started -> started.token() == token).isPresent()) {
            return new Start(latest.number(), origin.get());
        }
        boolean isPromoted = latest.isPending() && origin.isPresent();
        if (isPromoted ? !origin.get().point().equals(state.point().id()) : !tip.text().equals(state.ready().tip())) {
            throw new BackupException("Since this node was restored to recovery point " + state.point().id() + ", a cluster with its id has run, "
                    + "or a promotion has begun or was cancelled. Make sure that no such cluster runs, and repeat milena restore on each node");
        }
        Optional<Generations.Origin> previous = await(bucket.generations().list()).stream().filter(each -> each.has(Generations.Mark.START))
                .findFirst().flatMap(finder::originOf);
        Stream<PointHeader> known = Stream.of(Stream.of(state.point().header(), tip.last()), finder.list().stream().map(PointFinder.Range::last))
                .flatMap(points -> points).filter(Objects::nonNull);
        return new Start(latest.isPending() ? latest.number() : latest.number() + 1, origin(state, token, known, previous, clock));
    }

    void start(Start start) {
        Generations generations = bucket.generations();
        await(generations.create(start.generation, Generations.Mark.FENCE));
        if (await(generations.create(start.generation, Generations.Mark.START, start.origin)).token() != start.origin.token()) {
            throw new BackupException("Another restored cluster has just started as generation " + start.generation);
        }
    }

    /** Empty if the cluster has never used tiered storage. */
    Optional<BucketOwner> takeRemoteLogs(BrokerConfig config) {
        RemoteTakeover remote = new RemoteTakeover(bucket.store(), bucket.clusterId(), clock.millis(), BackupKeys.keepMs(config));
        Optional<BucketOwner> claimed = await(remote.claim());
        claimed.ifPresent(owner -> {
            Slots slots = new Slots(16, Runnable::run);
            state.point().catalog().topics().stream().filter(topic -> !topic.isInternal())
                    .map(topic -> slots.run(() -> rewrite(remote, owner, topic))).toList().forEach(RestoreContext::await);
        });
        return claimed;
    }

    private CompletableFuture<Void> rewrite(RemoteTakeover remote, BucketOwner owner, Catalog.Topic topic) {
        Snapshot point = state.point();
        return remote.hasObjects(topic.id()).thenCompose(hasObjects -> CompletableFuture.allOf(topic.partitionIds()
                .filter(partition -> hasObjects || Reconciliation.appliesTo(topic.configs())).map(partition -> {
                    Copy copy = point.copy(partition);
                    return Verification.remoteRecords(bucket, point, partition).thenCompose(records -> remote.rewrite(new RemoteTakeover.Log(
                            topic.id(), partition.index(), records, copy.logStartOffset(), copy.endOffset(), copy.lastEpoch()), owner));
                }).toArray(CompletableFuture<?>[]::new)));
    }
}
