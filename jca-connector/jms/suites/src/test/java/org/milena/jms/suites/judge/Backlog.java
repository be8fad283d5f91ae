package org.milena.jms.suites.judge;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.milena.jms.suites.judge.Note.Timing;
import org.milena.jms.suites.judge.Pair.Trait;
import org.milena.jms.suites.judge.Step.Mode;
import org.milena.jms.suites.judge.Step.Source;

/** The model of one queue or subscription: its unfinished messages in the order of their arrival, and who gets which. */
final class Backlog {

    /** Milena reads ahead after so many quick receives, to which the messages that it drops count too. */
    private static final int TAKES_WITHOUT_READ_AHEAD = 8;

    /** An open consumer. On a topic, its selector is that of the backlog. */
    record Reader(int number, int session, Backlog backlog, Filter filter) {
    }

    /** An unfinished message. */
    static final class Entry {
        final Note note;
        int deliveries;
        /** The consumer, perhaps closed, through which a session holds the message; null while it waits. */
        Reader holder;

        Entry(Note note) {
            this.note = note;
        }
    }

    final Source source;
    final Filter filter;
    final List<Entry> entries = new ArrayList<>();
    /** What its messages and consumers have used. */
    final Set<Trait> traits = EnumSet.noneOf(Trait.class);
    /** The modes of the sessions that have received from it. */
    final Set<Mode> modes = EnumSet.noneOf(Mode.class);
    private final List<Reader> readers = new ArrayList<>();
    private final Set<String> groups = new TreeSet<>();
    /** The consumer to which Artemis has tied each group. */
    private final Map<String, Reader> ties = new HashMap<>();
    private int takes;
    private int dropped;
    private boolean mayReadAhead;
    private boolean uncertain;

    Backlog(Source source, Filter filter) {
        this.source = source;
        this.filter = filter;
    }

    void add(Note note) {
        traits.addAll(Trait.of(note, filter));
        if (!filter.matches(note)) {
            return;
        }
        if (note.group() != null) {
            groups.add(note.group());
        }
        if (drops(note)) {
            dropped++;
        } else if (note.timing() != Timing.DELAYED_AN_HOUR) {
            entries.add(new Entry(note));
        }
    }

    boolean drops(Note note) {
        return note.isExpired() && filter.matches(note);
    }

    /** Whether a new consumer can still receive a few messages before it reads ahead, if so many more are dropped. */
    boolean canDrop(long more) {
        return dropped + more <= TAKES_WITHOUT_READ_AHEAD - 2;
    }

    void open(Reader reader) {
        readers.add(reader);
    }

    void close(Reader reader) {
        readers.remove(reader);
        ties.values().removeIf(reader::equals);
        if (readers.isEmpty()) {
            takes = 0;
            mayReadAhead = false;
            uncertain = false;
        }
    }

    boolean hasReaders() {
        return !readers.isEmpty();
    }

    /** Whether the message arrives ahead of a waiting one, after a receive. */
    boolean overtakesAfterReceive(Note note) {
        return (takes > 0 || mayReadAhead) && waiting().anyMatch(entry -> entry.note.priority() < note.priority());
    }

    boolean isInUse() {
        return hasReaders() || held().findAny().isPresent();
    }

    Stream<Entry> held() {
        return entries.stream().filter(entry -> entry.holder != null);
    }

    Stream<Entry> waiting() {
        return entries.stream().filter(entry -> entry.holder == null);
    }

    /** The held messages of a message's group. */
    Stream<Entry> heldOfGroup(Entry entry) {
        return held().filter(other -> inOneGroup(entry, other));
    }

    /** Whether a message may or may not be due. */
    boolean hasBriefDelay() {
        return waiting().anyMatch(entry -> entry.note.timing() == Timing.DELAYED_BRIEFLY && entry.deliveries == 0);
    }

    /** The oldest message of the highest priority, of those that are the first of their group and whose group no other session holds. */
    Optional<Entry> next(Reader reader) {
        return (source == Source.TOPIC ? waiting() : byPriority()).filter(entry -> reader.filter.matches(entry.note))
                .filter(entry -> waiting().takeWhile(other -> other != entry).noneMatch(other -> inOneGroup(entry, other)))
                .filter(entry -> heldOfGroup(entry).allMatch(other -> other.holder.session == reader.session))
                .findFirst();
    }

    /** Whether Artemis delivers the same, no matter if it passes the messages that are tied to other consumers or stops at them. */
    boolean artemisAgrees(Reader reader) {
        Optional<Entry> passing = byPriority().filter(entry -> !isTiedElsewhere(entry, reader) && reader.filter.matches(entry.note)).findFirst();
        Optional<Entry> stopping = byPriority().takeWhile(entry -> !isTiedElsewhere(entry, reader))
                .filter(entry -> reader.filter.matches(entry.note)).findFirst();
        return passing.equals(stopping) && passing.equals(next(reader));
    }

    /** Whether Artemis' result depends on how far it has searched the queue for each consumer. */
    boolean mixesTiesAndSelectors() {
        return !ties.isEmpty() && readers.size() > 1 && readers.stream().anyMatch(reader -> reader.filter != Filter.NONE);
    }

    void delivered(Entry entry, Reader reader, Mode mode) {
        modes.add(mode);
        if (entry.deliveries > 0) {
            traits.add(Trait.REDELIVERY);
        }
        if (waiting().anyMatch(other -> !reader.filter.matches(other.note))) {
            traits.add(Trait.SELECTOR);
        }
        takes++;
        entry.deliveries++;
        entry.holder = reader;
        if (entry.note.group() != null) {
            ties.put(entry.note.group(), reader);
        }
    }

    /** The fetch of a receive that has found nothing may still acquire a later message. */
    void foundNothing() {
        mayReadAhead = true;
    }

    /** Must be called after each step. */
    void reviewReadAhead() {
        if (source != Source.TOPIC && hasReaders()) {
            mayReadAhead |= takes + dropped > TAKES_WITHOUT_READ_AHEAD;
            uncertain |= mayReadAhead && !isSimple();
        }
    }

    boolean mayReadAhead() {
        return mayReadAhead;
    }

    /** Whether what was read ahead may change the next delivery. That lasts until all consumers are closed. */
    boolean isUncertain() {
        return uncertain;
    }

    boolean hasOnePriority() {
        return entries.stream().map(entry -> entry.note.priority()).distinct().count() <= 1;
    }

    Map<String, Long> groupSizes() {
        Map<String, Long> sizes = new TreeMap<>();
        groups.forEach(group -> sizes.put(group, entries.stream().filter(entry -> group.equals(entry.note.group())).count()));
        return sizes;
    }

    /** Whether one consumer gets all messages in the order of their arrival. */
    private boolean isSimple() {
        return readers.size() == 1 && hasOnePriority() && entries.stream().allMatch(entry -> entry.note.group() == null)
                && held().allMatch(entry -> entry.holder.equals(readers.get(0)));
    }

    private boolean isTiedElsewhere(Entry entry, Reader reader) {
        return !ties.getOrDefault(entry.note.group(), reader).equals(reader);
    }

    private Stream<Entry> byPriority() {
        return waiting().sorted(Comparator.comparingInt(entry -> -entry.note.priority()));
    }

    private static boolean inOneGroup(Entry one, Entry other) {
        return one.note.group() != null && one.note.group().equals(other.note.group());
    }
}
