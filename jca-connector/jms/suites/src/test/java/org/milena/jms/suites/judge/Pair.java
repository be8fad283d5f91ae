package org.milena.jms.suites.judge;

import jakarta.jms.Message;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.jms.suites.judge.Step.Mode;
import org.milena.jms.suites.judge.Step.Source;

/**
 * Two features that have both taken effect in one queue or subscription, from which a session with or without XA has received.
 *
 * @param kind {@link Source#QUEUE_1} stands for both queues
 */
record Pair(Trait first, Trait second, Source kind, boolean isXa) {

    /** A feature that has taken effect. A selector or noLocal has left a message out. */
    enum Trait {
        SELECTOR, NO_LOCAL, GROUP, PRIORITY, DELAY, EXPIRY, REDELIVERY, DEAD_LETTER;

        static Set<Trait> of(Note note, Filter filter) {
            return Stream.of(values()).filter(trait -> switch (trait) {
                case SELECTOR -> !filter.matches(note) && (note.isForeign() || !filter.noLocal());
                case NO_LOCAL -> filter.noLocal() && !note.isForeign();
                case GROUP -> note.group() != null;
                case PRIORITY -> note.priority() != Message.DEFAULT_PRIORITY;
                case DELAY -> note.isDelayed();
                case EXPIRY -> note.isExpired();
                case REDELIVERY, DEAD_LETTER -> false;
            }).collect(Collectors.toSet());
        }

        /** Only unshared subscriptions have noLocal, and a plain subscriber has no dead letters. */
        boolean existsIn(Source kind) {
            return this == NO_LOCAL ? kind == Source.TOPIC || kind == Source.DURABLE : this != DEAD_LETTER || kind != Source.TOPIC;
        }
    }

    static Set<Pair> all() {
        return EnumSet.complementOf(EnumSet.of(Source.QUEUE_2)).stream().flatMap(kind -> {
            Set<Trait> traits = Stream.of(Trait.values()).filter(trait -> trait.existsIn(kind)).collect(Collectors.toSet());
            return Stream.of(false, true).flatMap(isXa -> of(traits, kind, isXa));
        }).collect(Collectors.toSet());
    }

    static Stream<Pair> in(Backlog backlog) {
        Source kind = backlog.source.isQueue() ? Source.QUEUE_1 : backlog.source;
        return backlog.modes.stream().flatMap(mode -> of(backlog.traits, kind, mode == Mode.XA));
    }

    private static Stream<Pair> of(Set<Trait> traits, Source kind, boolean isXa) {
        return traits.stream().flatMap(first -> traits.stream().filter(second -> first.compareTo(second) < 0)
                .map(second -> new Pair(first, second, kind, isXa)));
    }
}
