package org.milena.jms.suites.judge;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.jms.suites.judge.Backlog.Entry;
import org.milena.jms.suites.judge.Backlog.Reader;
import org.milena.jms.suites.judge.Note.Timing;
import org.milena.jms.suites.judge.Pair.Trait;
import org.milena.jms.suites.judge.Program.Line;
import org.milena.jms.suites.judge.Step.Bin;
import org.milena.jms.suites.judge.Step.Ending;
import org.milena.jms.suites.judge.Step.Mode;
import org.milena.jms.suites.judge.Step.Source;
import org.milena.jms.suites.judge.Step.Target;

/**
 * Predicts the result of each step, and refuses a step that is illegal, needs a feature that is off, or has no fixed result.
 * A refusal changes nothing.
 *
 * <p>This is the list of what programs avoid, and why:
 * <ol>
 * <li>Groups. Artemis ties a group to a consumer until that closes, and Milena to a session while it holds one of the group's messages. Artemis stops
 *     at a message that is tied to a busy consumer, and lets a priority or a selector pass an earlier message of the group. A program in which any
 *     of this matters is compared only with the model: see {@link Feature#GROUPS_UNLIKE_ARTEMIS}. So is one with groups, several consumers and
 *     a selector, where Artemis may also stop at a later message that is tied to a busy consumer.
 * <li>Read-ahead. After a receive that found nothing, and after eight messages, Milena may hold messages that no one has asked for. Until all
 *     consumers are closed, there is then no browsing, and messages are received only by a single consumer, without groups or mixed priorities.
 * <li>A session that holds a group's message, and asks for the next with another selector or another consumer of a subscription. It gets none.
 * <li>The moment of an acknowledgement. Milena completes a commit or an automatic acknowledgement after the call has returned, and a group waits for
 *     that before it goes to another selector. The next step waits too: see {@link Provider#settle}.
 * <li>A {@code receiveNoWait} that finds a message, on Artemis: see {@link ArtemisProvider#receivesWithoutWaiting}. It is a {@code receive} there.
 * <li>A message that expires or is selected while one of a higher priority waits, or that overtakes after a receive. Artemis may then overlook the
 *     higher priority, against its manual. Such a program runs only on Milena.
 * <li>Priority for a plain subscriber. It does not overtake in Milena, and the specification does not require it. Such a program runs only on Milena.
 * <li>The order in a browser with mixed priorities, and in the queues of dead letters and expired messages. It is not specified.
 * <li>A delayed message among others. Artemis puts it first when it is due, and Milena in its place, or behind its group. So it is either due
 *     in an hour or alone in its queue.
 * <li>A subscription that begins or ends between a send and its commit. Artemis routes at the send, and Milena at the commit.
 * <li>The end of a subscription whose messages a session holds. The specification calls that an error.
 * <li>Another selector for a shared durable subscription. Artemis refuses it, although the specification says to replace the subscription.
 * <li>Dead letters of a plain subscriber, and the expiry queue of a topic. In Milena, a plain subscriber has neither.
 * <li>The end of a shared subscription that is not durable, right after a dead letter. Milena may not have written that yet.
 * <li>A second such subscription with the same name. Artemis may delete it with the first, so the program runs only on Milena.
 * </ol>
 */
final class Model {

    /** The deliveries before a message is a dead letter. */
    static final int DELIVERY_LIMIT = 3;

    /** Above the numbers of a generated program. */
    private static final int FIRST_FINAL_NUMBER = 900;

    private record SessionState(Mode mode, List<Step.Send> uncommitted) {
    }

    private final Set<Feature> features;
    private final Map<Integer, SessionState> sessions = new TreeMap<>();
    private final Map<Integer, Reader> readers = new TreeMap<>();
    private final List<Backlog> backlogs = new ArrayList<>(
            List.of(new Backlog(Source.QUEUE_1, Filter.NONE), new Backlog(Source.QUEUE_2, Filter.NONE)));
    /** Including the subscriptions that have ended. */
    private final List<Backlog> allBacklogs = new ArrayList<>(backlogs);
    private final Map<Step.Empty, List<String>> bins = new HashMap<>();
    private final Set<Target> sentTo = EnumSet.noneOf(Target.class);
    private final List<Line> lines = new ArrayList<>();
    private boolean runsOnArtemis = true;
    private boolean finishing;

    Model(Set<Feature> features) {
        this.features = features;
    }

    /** Leaves out the steps that are refused, and adds those that check what is left. */
    static Program plan(Set<Feature> features, List<Step> steps) {
        Model model = new Model(features);
        steps.forEach(model::apply);
        return model.finish();
    }

    List<Integer> sessions() {
        return List.copyOf(sessions.keySet());
    }

    Mode mode(int session) {
        return sessions.get(session).mode;
    }

    List<Reader> readers() {
        return List.copyOf(readers.values());
    }

    /** Returns false if the step is refused. */
    boolean apply(Step step) {
        if (step instanceof Step.OpenSession open) {
            sessions.put(open.session(), new SessionState(open.mode(), new ArrayList<>()));
            return accept(step);
        } else if (step instanceof Step.End end) {
            return end(end);
        } else if (step instanceof Step.Send send) {
            return send(send);
        } else if (step instanceof Step.OpenConsumer open) {
            return openConsumer(open);
        } else if (step instanceof Step.CloseConsumer close) {
            return closeConsumer(close);
        } else if (step instanceof Step.Receive receive) {
            return receive(receive);
        } else if (step instanceof Step.Browse browse) {
            return browse(browse);
        } else if (step instanceof Step.Unsubscribe unsubscribe) {
            return unsubscribe(unsubscribe);
        }
        return empty((Step.Empty) step);
    }

    private boolean accept(Step step) {
        return accept(step, List.of(), true);
    }

    private boolean accept(Step step, List<String> expected, boolean ordered) {
        Map<Source, Map<String, Long>> groupSizes = new EnumMap<>(Source.class);
        for (Backlog backlog : backlogs) {
            backlog.reviewReadAhead();
            if (backlog.source != Source.TOPIC && !backlog.groupSizes().isEmpty()) {
                groupSizes.put(backlog.source, backlog.groupSizes());
            }
        }
        lines.add(new Line(step, ordered ? expected : expected.stream().sorted().toList(), ordered, groupSizes));
        return true;
    }

    // ---- sending

    private boolean send(Step.Send send) {
        SessionState session = sessions.get(send.session());
        if (session == null || !hasFixedResult(send, session.mode)) {
            return false;
        }
        sentTo.add(send.target());
        if (session.mode.isTransacted() && !send.note().isForeign()) {
            session.uncommitted.add(send);
        } else {
            publish(send);
        }
        return accept(send);
    }

    private boolean hasFixedResult(Step.Send send, Mode mode) {
        Note note = send.note();
        if (note.isExpired() && note.group() != null && !features.contains(Feature.EXPIRY_WITHOUT_CONSUMER)) {
            return false;
        }
        if (send.target() == Target.TOPIC) {
            return note.timing() != Timing.DELAYED_BRIEFLY
                    && backlogsOf(Target.TOPIC).filter(each -> each.source != Source.TOPIC && each.drops(note)).allMatch(this::canDropOneMore);
        }
        Backlog queue = backlogsOf(send.target()).findFirst().orElseThrow();
        if (queue.hasBriefDelay()) {
            return false;
        }
        if (note.isExpired()) {
            return canDropOneMore(queue);
        }
        boolean alone = queue.entries.isEmpty() && uncommitted(send.target()).findAny().isEmpty();
        return note.timing() != Timing.DELAYED_BRIEFLY || (alone && !mode.isTransacted());
    }

    private boolean canDropOneMore(Backlog backlog) {
        return backlog.canDrop(1 + uncommitted(backlog.source.target).filter(send -> backlog.drops(send.note())).count());
    }

    private void publish(Step.Send send) {
        runsOnArtemis &= backlogsOf(send.target()).noneMatch(backlog -> backlog.overtakesAfterReceive(send.note()));
        backlogsOf(send.target()).forEach(backlog -> backlog.add(send.note()));
        if (send.note().isExpired()) {
            if (send.target() != Target.TOPIC) {
                bin(Bin.EXPIRED, send.target()).add("m" + send.note().number());
            }
            Stream<Note> others = Stream.concat(backlogsOf(send.target()).flatMap(Backlog::waiting).map(entry -> entry.note),
                    uncommitted(send.target()).map(Step.Send::note));
            runsOnArtemis &= others.noneMatch(other -> other.priority() > send.note().priority());
        }
    }

    private Stream<Step.Send> uncommitted(Target target) {
        return sessions.values().stream().flatMap(session -> session.uncommitted.stream()).filter(send -> send.target() == target);
    }

    // ---- consumers

    private boolean openConsumer(Step.OpenConsumer open) {
        if (!sessions.containsKey(open.session())) {
            return false;
        }
        Backlog backlog = open.source() == Source.TOPIC ? null : find(open.source()).orElse(null);
        boolean subscribes = backlog == null || (!open.source().isQueue() && backlog.filter != open.filter());
        if (subscribes) {
            if (!canChangeSubscription(backlog) || (backlog != null && backlog.source == Source.SHARED_DURABLE)) {
                return false;
            }
            backlogs.remove(backlog);
            backlog = new Backlog(open.source(), open.filter());
            backlogs.add(backlog);
            runsOnArtemis &= open.source() != Source.SHARED || allBacklogs.stream().noneMatch(earlier -> earlier.source == Source.SHARED);
            allBacklogs.add(backlog);
        } else if (open.source() == Source.DURABLE && backlog.hasReaders()) {
            return false;
        }
        Reader reader = new Reader(open.consumer(), open.session(), backlog, open.filter());
        backlog.open(reader);
        readers.put(open.consumer(), reader);
        return accept(open);
    }

    /** @param existing null for a new subscription */
    private boolean canChangeSubscription(Backlog existing) {
        return (existing == null || !existing.isInUse()) && uncommitted(Target.TOPIC).findAny().isEmpty();
    }

    private boolean unsubscribe(Step.Unsubscribe unsubscribe) {
        Optional<Backlog> subscription = find(unsubscribe.subscription()).filter(this::canChangeSubscription);
        subscription.ifPresent(backlogs::remove);
        return subscription.isPresent() && accept(unsubscribe);
    }

    private boolean closeConsumer(Step.CloseConsumer close) {
        Reader reader = readers.get(close.consumer());
        if (reader == null || !mayClose(reader)) {
            return false;
        }
        close(reader);
        return accept(close);
    }

    private boolean mayClose(Reader reader) {
        if (reader.backlog().source == Source.TOPIC) {
            return reader.backlog().held().noneMatch(entry -> entry.deliveries == DELIVERY_LIMIT);
        }
        return reader.backlog().source != Source.SHARED || reader.backlog().held().noneMatch(entry -> entry.holder.equals(reader))
                && (finishing || bin(Bin.DEAD_LETTERS, Target.TOPIC).isEmpty());
    }

    private void close(Reader reader) {
        readers.remove(reader.number());
        reader.backlog().close(reader);
        if (!reader.backlog().source.isQueue() && !reader.backlog().source.isDurable() && !reader.backlog().hasReaders()) {
            backlogs.remove(reader.backlog());
        }
    }

    private boolean receive(Step.Receive receive) {
        Reader reader = readers.get(receive.consumer());
        if (reader == null) {
            return false;
        }
        Backlog backlog = reader.backlog();
        Entry entry = backlog.next(reader).orElse(null);
        boolean likeArtemis = backlog.artemisAgrees(reader);
        if (!likeArtemis && !finishing && !features.contains(Feature.GROUPS_UNLIKE_ARTEMIS)) {
            return false;
        }
        if (entry != null && (backlog.isUncertain() || !mayContinueGroup(entry, reader))) {
            return false;
        }
        runsOnArtemis &= likeArtemis && !backlog.mixesTiesAndSelectors();
        if (entry == null) {
            backlog.foundNothing();
            return accept(new Step.Receive(reader.number(), true));
        }
        // A plain subscriber's receiveNoWait gives up after a time.
        boolean isThere = backlog.source != Source.TOPIC && !backlog.mayReadAhead() && !backlog.hasBriefDelay();
        runsOnArtemis &= backlog.waiting().noneMatch(other -> other.note.priority() > entry.note.priority());
        backlog.delivered(entry, reader, mode(reader.session()));
        if (mode(reader.session()) == Mode.AUTO) {
            backlog.entries.remove(entry);
        }
        return accept(new Step.Receive(reader.number(), receive.noWait() && isThere),
                List.of(Program.delivery("m" + entry.note.number(), entry.deliveries > 1, entry.deliveries)), true);
    }

    private boolean mayContinueGroup(Entry entry, Reader reader) {
        boolean mayChangeConsumer = features.contains(Feature.GROUP_BATCHES_ACROSS_CONSUMERS) && reader.backlog().source.isQueue();
        return reader.backlog().heldOfGroup(entry).allMatch(held -> features.contains(Feature.GROUP_BATCHES)
                && (held.holder.equals(reader) || (mayChangeConsumer && held.holder.filter() == reader.filter())));
    }

    private boolean browse(Step.Browse browse) {
        Backlog queue = find(browse.queue()).orElseThrow();
        if (queue.mayReadAhead() || queue.hasBriefDelay()) {
            return false;
        }
        return accept(browse, queue.waiting().filter(entry -> browse.filter().matches(entry.note)).map(entry -> "m" + entry.note.number()).toList(),
                queue.hasOnePriority());
    }

    private boolean empty(Step.Empty empty) {
        List<String> bin = bin(empty.bin(), empty.target());
        boolean needsConsumer = empty.bin() == Bin.EXPIRED && !features.contains(Feature.EXPIRY_WITHOUT_CONSUMER);
        if (!finishing && (bin.isEmpty() || needsConsumer || backlogsOf(empty.target()).anyMatch(Backlog::mayReadAhead))) {
            return false;
        }
        accept(empty, bin, false);
        bin.clear();
        return true;
    }

    // ---- the end of a session's work

    private boolean end(Step.End end) {
        SessionState session = sessions.get(end.session());
        if (session == null) {
            return false;
        }
        List<Entry> held = backlogs.stream().flatMap(Backlog::held).filter(entry -> entry.holder.session() == end.session()).toList();
        boolean consumes = end.ending() == Ending.COMMIT || end.ending() == Ending.ACKNOWLEDGE;
        if (!isLegal(end.ending(), session.mode, held) || (!consumes && !held.stream().allMatch(this::mayReturn))) {
            return false;
        }
        if (end.ending() == Ending.CLOSE && !readers().stream().filter(reader -> reader.session() == end.session()).allMatch(this::mayClose)) {
            return false;
        }
        for (Entry entry : held) {
            Backlog backlog = entry.holder.backlog();
            entry.holder = null;
            if (consumes) {
                backlog.entries.remove(entry);
            } else if (entry.deliveries == DELIVERY_LIMIT) {
                backlog.entries.remove(entry);
                backlog.traits.add(Trait.DEAD_LETTER);
                bin(Bin.DEAD_LETTERS, backlog.source.target).add("m" + entry.note.number());
            }
        }
        if (consumes) {
            session.uncommitted.forEach(this::publish);
        }
        session.uncommitted.clear();
        if (end.ending() == Ending.CLOSE) {
            readers().stream().filter(reader -> reader.session() == end.session()).forEach(this::close);
            sessions.remove(end.session());
        }
        return accept(end);
    }

    private static boolean isLegal(Ending ending, Mode mode, List<Entry> held) {
        return switch (ending) {
            case COMMIT, ROLLBACK -> mode.isTransacted();
            case ACKNOWLEDGE -> mode == Mode.CLIENT && !held.isEmpty();
            case RECOVER -> !mode.isTransacted();
            case CLOSE -> true;
        };
    }

    private boolean mayReturn(Entry entry) {
        boolean mayDie = features.contains(Feature.DEAD_LETTERS) && entry.holder.backlog().source != Source.TOPIC;
        return features.contains(Feature.REDELIVERY) && (entry.deliveries < DELIVERY_LIMIT || mayDie);
    }

    // ---- what is left

    private Program finish() {
        Set<Pair> pairs = allBacklogs.stream().flatMap(Pair::in).collect(Collectors.toSet());
        finishing = true;
        for (Reader reader : readers()) {
            if (reader.backlog().source == Source.TOPIC || reader.backlog().source == Source.SHARED) {
                receiveAll(reader.number());
            }
        }
        if (find(Source.SHARED).isPresent() && !bin(Bin.DEAD_LETTERS, Target.TOPIC).isEmpty()) {
            apply(new Step.Empty(Bin.DEAD_LETTERS, Target.TOPIC));
        }
        sessions().forEach(this::closeSession);
        int number = FIRST_FINAL_NUMBER;
        apply(new Step.OpenSession(FIRST_FINAL_NUMBER, Mode.AUTO));
        for (Backlog backlog : backlogs.stream().filter(each -> sentTo.contains(each.source.target)).toList()) {
            boolean drained = false;
            while (!drained) {
                apply(new Step.OpenConsumer(++number, FIRST_FINAL_NUMBER, backlog.source, backlog.filter));
                drained = receiveAll(number);
                apply(new Step.CloseConsumer(number));
            }
        }
        for (Target target : sentTo) {
            if (features.contains(Feature.DEAD_LETTERS)) {
                apply(new Step.Empty(Bin.DEAD_LETTERS, target));
            }
            if (features.contains(Feature.EXPIRY) && target != Target.TOPIC) {
                apply(new Step.Empty(Bin.EXPIRED, target));
            }
        }
        return new Program(List.copyOf(lines), runsOnArtemis, pairs);
    }

    private void closeSession(int session) {
        if (!apply(new Step.End(session, Ending.CLOSE))) {
            apply(new Step.End(session, mode(session).isTransacted() ? Ending.COMMIT : Ending.ACKNOWLEDGE));
            apply(new Step.End(session, Ending.CLOSE));
        }
    }

    /** Returns false if a receive was refused before one found nothing. */
    private boolean receiveAll(int consumer) {
        while (apply(new Step.Receive(consumer, false))) {
            if (lines.get(lines.size() - 1).expected().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private Optional<Backlog> find(Source source) {
        return backlogs.stream().filter(backlog -> backlog.source == source).findFirst();
    }

    private Stream<Backlog> backlogsOf(Target target) {
        return backlogs.stream().filter(backlog -> backlog.source.target == target);
    }

    private List<String> bin(Bin bin, Target target) {
        return bins.computeIfAbsent(new Step.Empty(bin, target), key -> new ArrayList<>());
    }
}
