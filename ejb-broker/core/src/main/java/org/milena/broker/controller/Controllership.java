package org.milena.broker.controller;

import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.Membership;
import org.milena.broker.cluster.Peers;
import org.milena.broker.controller.channel.ControllerChannel;
import org.milena.broker.controller.channel.ControllerMessages;
import org.milena.broker.controller.channel.ControllerMessages.Held;
import org.milena.broker.controller.channel.ControllerMessages.Removed;
import org.milena.broker.controller.channel.RequestOrder;
import org.milena.broker.controller.channel.RequestOrder.Stamp;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.controller.context.MetadataChanges;
import org.milena.broker.controller.partition.Failover;
import org.milena.broker.controller.partition.LeaderChoices;
import org.milena.broker.controller.partition.PartitionChanges;
import org.milena.broker.controller.partition.Reassignments;
import org.milena.broker.controller.partition.UncleanElections;
import org.milena.broker.controller.placement.BrokerSizes;
import org.milena.broker.controller.recovery.ForgottenChanges;
import org.milena.broker.controller.recovery.FormerRoles;
import org.milena.broker.controller.recovery.RestoredLogs;
import org.milena.broker.log.LastStop;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataStore.Changes;
import org.milena.broker.replication.HeldReplica;
import org.milena.broker.replication.InSyncChange;
import org.milena.broker.replication.PartitionReports;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;
import org.milena.protocol.PrivateApiKey;

/**
 * A broker's part in deciding about topics and partitions, where it has others beside it: it is the controller, or follows what the controller has
 * put into the metadata store and tells him what came of it.
 *
 * <p>Threading: everything happens on the serial executor; the methods only hand over.
 */
public final class Controllership implements Membership.Part, PartitionReports, InSyncChange.Proposals {

    private static final System.Logger LOG = System.getLogger(Controllership.class.getName());

    /** A controller's epoch that never was: whoever does not decide changes nothing by mistake. */
    private static final long NEVER = -1;

    /**
     * For so many turns only the last controller puts back what the metadata store has forgotten: it alone knows everything. After them it is known,
     * too, who lives.
     */
    private static final int PATIENCE_TURNS = (int) (Membership.SESSION_MS / Membership.INTERVAL_MS) + 1;

    /** Numbers that go on above all that were seen: others may have seen a few more. */
    private static final int UNSEEN = 1_000;

    private record Turn(ClusterView view, Map<Integer, Member> living, long decideAs) {
    }

    /**
     * This start of the broker.
     *
     * @param held   the logs that it has open now
     * @param former what it led before
     */
    record Start(int broker, long incarnation, LastStop lastStop, Supplier<List<HeldReplica>> held, FormerRoles former, RestoredLogs restored) {
    }

    private final AdminContext context;
    private final PartitionChanges partitions;
    private final Failover failover;
    private final LeaderChoices choices;
    private final UncleanElections unclean;
    private final Reassignments reassignments;
    private final Upkeep upkeep;
    private final BrokerSizes sizes;
    private final Start start;
    private final Peers peers;
    private final ControllerChannel channel;
    private final Runnable look;
    private final AtomicReference<Turn> next = new AtomicReference<>();
    private RequestOrder order;
    private Turn last;
    private long changes;
    /** Deleted topics of which some broker may have logs, as of the last look. */
    private Set<Uuid> deleted = Set.of();
    private long epoch = NEVER;
    private boolean decides;
    private volatile long endedEpoch;
    /** The highest number of a change that this broker has made or read; 0 before it has read everything. */
    private volatile long seen;
    /** Of the latest controller that this broker has seen. */
    private long seenEpoch;
    /** This broker has made, or read as the controller, every change until now. */
    private boolean knowsAll;
    /** Turns since the metadata store lacks changes that this broker has seen. */
    private int olderTurns;
    private volatile boolean takesOver;
    /** As of the last turn. */
    private boolean isUpToDate = true;
    /** The controller knows what this broker has. */
    private boolean isKnown;
    /** The answer to a report that is older than the last of these says nothing. */
    private int diskChanges;
    /** Once for each start, not for each report. */
    private boolean isReckonedWith;

    /**
     * @param refused told of what is not going to be done for a leader
     * @param look    has the metadata store looked at now, and not with the next beat
     */
    Controllership(AdminContext context, PartitionChanges partitions, Start start, Peers peers, Timer timer, BrokerClock clock,
            Consumer<InSyncChange> refused, Runnable look) {
        this.context = context;
        this.partitions = partitions;
        this.failover = new Failover(context);
        this.choices = new LeaderChoices(context, failover);
        this.unclean = new UncleanElections(context, failover);
        this.reassignments = new Reassignments(context, failover, partitions.registered());
        this.upkeep = new Upkeep(context, choices, reassignments, partitions.registered(), clock);
        this.sizes = new BrokerSizes(context, peers, clock);
        this.start = start;
        this.peers = peers;
        this.look = look;
        this.channel = new ControllerChannel(start.broker, start.incarnation, peers, timer, this::change, refused);
        context.store().decideAs(NEVER);
        partitions.beside(sizes::of);
    }

    /** For leaders that somebody wants; to be used in {@link #decide}. */
    LeaderChoices choices() {
        return choices;
    }

    /** To be used in {@link #decide}. */
    UncleanElections unclean() {
        return unclean;
    }

    /** The number of unclean elections that this broker has held since its start. */
    public long uncleanElections() {
        return unclean.count();
    }

    /** To be called in {@link #decide}. Leaders are looked after again, as partitions may have other preferred ones afterwards. */
    AlterPartitionReassignmentsResponseData reassign(AlterPartitionReassignmentsRequestData request) {
        upkeep.again();
        return reassignments.alter(request);
    }

    // ---- who decides

    @Override
    public void play(ClusterView view, Map<Integer, Member> living, long decideAs) {
        start.restored.heartbeat(view);
        if (next.getAndSet(new Turn(view, living, decideAs)) == null) {
            execute(this::turn);
        }
    }

    private void turn() {
        Turn turn = next.getAndSet(null);
        last = turn;
        partitions.registered().update(turn.view, turn.living);
        if (turn.decideAs > 0 && turn.decideAs == endedEpoch) {
            return; // the next beat begins another
        }
        try {
            if (turn.decideAs > 0) {
                decide(turn);
            } else {
                follow(turn);
            }
            isUpToDate = true;
            if (turn.living.containsKey(start.broker) && !isKnown && olderTurns == 0) {
                report();
            }
            sizes.tell();
        } catch (RuntimeException e) { // the store is away, say: the next beat comes here again
            if (turn.decideAs > 0) {
                end(e);
            } else {
                boolean isNews = isUpToDate && !(e instanceof RejectedExecutionException); // the latter: the broker is shutting down
                LOG.log(isNews ? Level.WARNING : Level.DEBUG, "What the controller has changed can't be followed yet", e);
                isUpToDate = false;
                epoch = NEVER;
            }
        }
        failover.log().flush();
    }

    /**
     * What is in the metadata store may be something else than what this controller shows: a change was made, say, and the answer lost. Whoever
     * decides next, in an epoch of his own, reads everything and hears from every broker what it has.
     */
    private void end(RuntimeException cause) {
        if (cause instanceof NotControllerException) {
            LOG.log(Level.INFO, "This broker ends its part as the controller: {0}", cause.getMessage());
        } else if (cause instanceof RejectedExecutionException) {
            LOG.log(Level.DEBUG, "This broker ends its part as the controller, because it is shutting down", cause);
        } else {
            LOG.log(Level.WARNING, "This broker ends its part as the controller, as a change of the metadata has failed", cause);
        }
        endedEpoch = last.decideAs;
        changes = 0;
        knowsAll &= olderTurns > 0 || cause instanceof NotControllerException; // else the change may have been made, and seen by others
        resign();
    }

    @Override
    public long endedEpoch() {
        return endedEpoch;
    }

    @Override
    public boolean takesOver() {
        return takesOver;
    }

    @Override
    public void startForgotten() {
        context.store().newIncarnation(start.broker, start.incarnation);
    }

    @Override
    public void rolledBack() {
        start.restored.rolledBack();
    }

    @Override
    public CompletableFuture<?> ping(int broker) {
        return peers.send(broker, PrivateApiKey.PING, ControllerMessages.news(start.broker));
    }

    /** Whether the metadata store has gone back in time; a turn may have been taken before changes that this broker knows. */
    private boolean isOlder(Turn turn) {
        long known = seen();
        return turn.view.controllerEpoch() < seenEpoch
                || lacksChanges(turn.view.changes()) && lacksChanges(context.store().changesSince(known).changes());
    }

    /** The metadata store is older than what this broker has seen: it goes on with that, and nothing is decided until all is put back. */
    private void keepToWhatIsKnown() {
        if (olderTurns++ == 0) {
            LOG.log(Level.WARNING, "The metadata database has gone back in time: it lacks changes that this broker has seen. Leaders and in-sync "
                    + "replicas stay as they are until a controller has put them back, which takes seconds");
        }
        takesOver = knowsAll || olderTurns > PATIENCE_TURNS;
    }

    /** Once changes are known to be missing, only a leap of their number says that all are back. */
    private boolean lacksChanges(long number) {
        return number < (olderTurns > 0 ? seen + UNSEEN / 2 : seen());
    }

    /** The number of the last change of the metadata that this broker knows. */
    long seenChanges() {
        return seen;
    }

    private long seen() {
        seen = seen == 0 ? 0 : Math.max(seen, context.store().lastChange());
        return seen;
    }

    private void decideAs(long newEpoch) {
        seen();
        context.store().decideAs(newEpoch);
    }

    /** Puts back what the store has forgotten, and has everybody read it and report anew: to the next controller, in an epoch above all. */
    private void putBack(Turn turn) {
        decideAs(turn.decideAs);
        new ForgottenChanges(context.store(), context.image(), knowsAll, turn.living.keySet()).putBack();
        long latestStart = context.image().brokers().stream().mapToLong(BrokerImage::incarnation).max().orElse(0);
        context.store().newIncarnation(start.broker, Math.max(start.incarnation, latestStart));
        context.store().countAbove(Math.max(seen(), turn.view.changes()) + UNSEEN, Math.max(seenEpoch, turn.decideAs) + UNSEEN);
        takesOver = false;
        throw new NotControllerException("another epoch begins, as the metadata database had gone back in time");
    }

    private void decide(Turn turn) {
        if (isOlder(turn)) {
            keepToWhatIsKnown();
            if (takesOver) {
                putBack(turn);
            } else if (decides) {
                resign();
            }
            return;
        }
        olderTurns = 0;
        takesOver = false;
        seenEpoch = turn.decideAs;
        if (!decides || epoch != turn.decideAs) {
            decideAs(turn.decideAs);
            begin(turn.view);
            decides = true;
            read(turn);
            knowsAll = true;
            failover.begin();
            context.image().underway().planned().values().forEach(planned -> partitions.resume(planned, this::end));
            context.broker().makePlanned(context.image());
        } else if (!brokers(turn).equals(context.image().brokers())) {
            context.cache().publish(MetadataImages.withBrokers(context.image(), start.broker, brokers(turn)));
        }
        Map<Integer, Long> living = turn.living.values().stream().collect(Collectors.toMap(Member::id, Member::incarnation));
        failover.lives(living);
        unclean.whereEnabled();
        upkeep.look(living);
    }

    private void follow(Turn turn) {
        if (decides) {
            resign();
        }
        if (isOlder(turn)) {
            keepToWhatIsKnown();
            return;
        }
        olderTurns = 0;
        takesOver = false;
        knowsAll = false;
        seenEpoch = turn.view.controllerEpoch();
        boolean isNew = epoch != turn.view.controllerEpoch() || turn.view.controller() != context.image().controllerId();
        if (isNew) {
            begin(turn.view);
        }
        if (turn.view.changes() != changes || turn.view.controller() != context.image().controllerId() || !brokers(turn)
                .equals(context.image().brokers())) {
            read(turn);
        }
        if (isNew) {
            context.broker().makePlanned(context.image());
        }
    }

    private void begin(ClusterView view) {
        epoch = view.controllerEpoch();
        isKnown = false;
        order = new RequestOrder(epoch);
        channel.to(view.controller(), epoch);
    }

    private void resign() {
        decides = false;
        epoch = NEVER;
        decideAs(NEVER);
        partitions.abandon(new NotControllerException("This broker is the controller no longer"));
    }

    private void read(Turn turn) {
        Changes read = context.store().changesSince(changes);
        if (lacksChanges(read.changes())) {
            throw new IllegalStateException("The metadata database has gone back in time, from change " + seen + " to " + read.changes());
        }
        seen = read.changes();
        Changes now = new Changes(read.changes(), read.whole(), read.topics().stream().map(start.former::without).toList(), read.gone(),
                read.settings(), read.deleted());
        Set<Uuid> news = new HashSet<>(read.deleted());
        news.removeAll(deleted);
        context.broker().removeUnseen(news);
        context.cache().publish(MetadataChanges.apply(context.image(), now, turn.view.controller(), brokers(turn)));
        changes = read.changes();
        deleted = read.deleted();
        if (isKnown) {
            tellDeleted(news);
        }
    }

    /** What is in the metadata store now is in the image when this is done. */
    public CompletableFuture<Void> catchUp() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        execute(() -> {
            try {
                if (!decides && last != null) {
                    read(last);
                }
                done.complete(null);
            } catch (RuntimeException e) {
                done.completeExceptionally(e);
            }
        });
        return done;
    }

    private static List<BrokerImage> brokers(Turn turn) {
        return turn.living.values().stream().filter(member -> !member.addresses().isEmpty())
                .map(member -> new BrokerImage(member.id(), member.addresses(), member.rack(), member.incarnation())).toList();
    }

    /** The controller tells all others that there is something new: they would look by themselves a little later. */
    public void tellNews(MetadataImage before, MetadataImage after) {
        if (after.controllerId() == start.broker && (before.topicsById() != after.topicsById() || before.underway() != after.underway())) {
            tellOthers(after);
        }
    }

    /** This broker has said in the metadata store that it stops, or is the controller no longer: nobody waits for the next beat to see it. */
    public void tellOthers() {
        tellOthers(context.image());
    }

    private void tellOthers(MetadataImage image) {
        image.brokers().stream().filter(broker -> broker.id() != start.broker)
                .forEach(broker -> peers.send(broker.id(), PrivateApiKey.METADATA_CHANGED, ControllerMessages.news(start.broker)));
    }

    // ---- what this broker tells

    private void report() {
        long seen = seen();
        List<HeldReplica> logs = start.held.get(); // Before the directories are asked: one that fails in between explains what is missing.
        Held held = new Held(start.broker, start.incarnation, seen, start.lastStop.isIntact(), context.allOnline(), logs);
        if (decides) {
            if (take(held) == Errors.NONE) {
                known();
            }
            return;
        }
        long told = epoch;
        int toldDiskChanges = diskChanges;
        Struct request = ControllerMessages.write(channel.stamp(), held);
        peers.send(context.image().controllerId(), PrivateApiKey.REPORT_REPLICAS, request)
                .whenComplete((answer, error) -> execute(() -> {
                    if (error == null && epoch == told && diskChanges == toldDiskChanges
                            && ControllerMessages.errors(answer).equals(List.of(Errors.NONE))) {
                        known();
                    }
                }));
    }

    /** A disk has failed, is full or has space again: the controller hears of it now, or with the next beat where it can't be reached. */
    public void reportAgain() {
        execute(() -> {
            isKnown = false;
            diskChanges++;
            if (epoch != NEVER) {
                report();
            }
        });
    }

    private void known() {
        isKnown = true;
        if (start.former.end() && !decides) {
            changes = 0;
            look.run();
        }
        if (!isReckonedWith) {
            isReckonedWith = true;
            start.lastStop.reckonedWith();
        }
        tellDeleted(deleted);
    }

    /**
     * Of deleted topics that this broker has nothing of: its start has removed what was deleted meanwhile, or it had nothing. The controller may be
     * new, and not know so. What the image names as deleted is told when it is done.
     */
    private void tellDeleted(Set<Uuid> topics) {
        Set<Uuid> gone = new HashSet<>(topics);
        gone.removeAll(context.image().underway().deleted().keySet());
        if (gone.isEmpty() || !context.allOnline()) {
            return;
        }
        start.held.get().forEach(log -> gone.remove(log.topicId()));
        if (!gone.isEmpty()) {
            removed(gone.stream().map(id -> new Removed(start.broker, id, true, null)).toList());
        }
    }

    @Override
    public void opened(List<Opened> logs) {
        execute(() -> {
            if (decides) {
                partitions.opened(logs);
            } else {
                channel.tell(PrivateApiKey.REPORT_LOGS, ControllerMessages.write(logs, List.of()));
            }
        });
    }

    @Override
    public void removed(int broker, Uuid topicId, boolean complete, Throwable failure) {
        execute(() -> removed(List.of(new Removed(broker, topicId, complete, failure == null ? null : String.valueOf(failure.getMessage())))));
    }

    private void removed(List<Removed> topics) {
        if (decides) {
            take(topics);
        } else {
            channel.tell(PrivateApiKey.REPORT_LOGS, ControllerMessages.write(List.of(), topics));
        }
    }

    private void take(List<Removed> topics) {
        topics.forEach(topic -> partitions.removed(topic.broker(), topic.topicId(), topic.complete(),
                topic.failure() == null ? null : new KafkaStorageException(topic.failure())));
    }

    @Override
    public void propose(InSyncChange change) {
        channel.propose(change);
    }

    // ---- what others tell this broker

    /**
     * Answers a request of {@link ControllerMessages}.
     *
     * @return fails where this broker is not the controller
     */
    public CompletableFuture<Struct> answer(PrivateApiKey api, Struct request) {
        return switch (api) {
            case REPORT_REPLICAS -> inOrder(api, request, () -> List.of(take(ControllerMessages.held(request))));
            case REPORT_LOGS -> report(ControllerMessages.opened(request), ControllerMessages.removed(request))
                    .thenApply(ControllerMessages::answer);
            case ALTER_ISR -> inOrder(api, request, () -> failover.change(ControllerMessages.inSync(request)));
            case REPORT_LOG_SIZE -> ask(() -> sizes.take(request));
            case PING -> CompletableFuture.completedFuture(ControllerMessages.answer(List.of(Errors.NONE)));
            case METADATA_CHANGED -> {
                look.run();
                yield CompletableFuture.completedFuture(ControllerMessages.answer(List.of(Errors.NONE)));
            }
            default -> throw new IllegalArgumentException("No request " + api);
        };
    }

    /** The sender of a request that was overtaken waits for no answer; one that meant another controller sends it again. */
    private CompletableFuture<Struct> inOrder(PrivateApiKey api, Struct request, Supplier<List<Errors>> work) {
        Stamp stamp = ControllerMessages.stamp(request);
        return ask(() -> order.admit(api, stamp) ? work.get() : List.of(Errors.NOT_CONTROLLER)).thenApply(ControllerMessages::answer);
    }

    private Errors take(Held held) {
        upkeep.again();
        return failover.report(held, held.seen() >= seen()) ? Errors.NONE : Errors.STALE_BROKER_EPOCH;
    }

    /** What became of logs at another broker. */
    private CompletableFuture<List<Errors>> report(List<Opened> opened, List<Removed> removed) {
        return ask(() -> {
            partitions.opened(opened);
            take(removed);
            return List.of(Errors.NONE);
        });
    }

    /** Decides who counts as in sync: an answer for each wish. */
    private CompletableFuture<List<Errors>> change(List<InSyncChange> wishes) {
        return ask(() -> failover.change(wishes));
    }

    private <T> CompletableFuture<T> ask(Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(() -> decide(work), context.serial());
        } catch (RejectedExecutionException stopping) {
            return CompletableFuture.failedFuture(new NotControllerException("This broker is stopping"));
        }
    }

    /**
     * Changes partitions, on the serial executor.
     *
     * @param work fails only where the metadata store does: what that has now is not known, and another epoch begins
     */
    <T> T decide(Supplier<T> work) {
        if (!decides) {
            throw new NotControllerException("This broker is not the controller");
        }
        try {
            return work.get();
        } catch (RuntimeException e) {
            end(e);
            throw new NotControllerException("This broker has just ended its part as the controller", e);
        }
    }

    private void execute(Runnable work) {
        try {
            context.serial().execute(work);
        } catch (RejectedExecutionException stopping) {
            // the metadata store has all that was decided
        }
    }
}
