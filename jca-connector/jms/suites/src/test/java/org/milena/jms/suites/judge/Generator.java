package org.milena.jms.suites.judge;

import jakarta.jms.Message;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.milena.jms.suites.judge.Backlog.Reader;
import org.milena.jms.suites.judge.Note.Timing;
import org.milena.jms.suites.judge.Step.Bin;
import org.milena.jms.suites.judge.Step.Ending;
import org.milena.jms.suites.judge.Step.Mode;
import org.milena.jms.suites.judge.Step.Source;

/** Proposes random steps, and keeps those that the model accepts. Each program has only some of the features, so that it uses those often. */
final class Generator {

    private static final int STEPS = 50;
    private static final int MAX_SESSIONS = 3;
    private static final int MAX_CONSUMERS = 4;

    private final Random random;
    private final Set<Feature> features = EnumSet.noneOf(Feature.class);
    private final List<Source> sources = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private final Model model;
    private int sessions;
    private int consumers;
    private int notes;

    Generator(Random random, Set<Feature> enabled) {
        this.random = random;
        for (Feature feature : Feature.values()) {
            if (chance(percentOfPrograms(feature)) && enabled.contains(feature)) {
                features.add(feature);
            }
        }
        model = new Model(features);
        if (features.contains(Feature.TOPICS)) {
            sources.add(Source.TOPIC);
        }
        if (features.contains(Feature.DURABLE_SUBSCRIPTIONS)) {
            sources.addAll(List.of(Source.DURABLE, Source.SHARED_DURABLE));
        }
        if (features.contains(Feature.SHARED_SUBSCRIPTIONS)) {
            sources.add(Source.SHARED);
        }
        if (sources.isEmpty() || chance(40)) {
            sources.addAll(List.of(Source.QUEUE_1, Source.QUEUE_1));
            if (chance(25)) {
                sources.add(Source.QUEUE_2);
            }
        }
    }

    private static int percentOfPrograms(Feature feature) {
        return switch (feature) {
            case TOPICS, DURABLE_SUBSCRIPTIONS, SHARED_SUBSCRIPTIONS, NO_LOCAL, GROUPS_UNLIKE_ARTEMIS -> 30;
            case XA, SELECTORS, GROUPS, PRIORITY, EXPIRY, DELIVERY_DELAY -> 55;
            default -> 85;
        };
    }

    /** The features of this program. */
    Set<Feature> features() {
        return features;
    }

    List<Step> generate() {
        while (steps.size() < STEPS) {
            propose();
        }
        return List.copyOf(steps);
    }

    private void propose() {
        int draw = random.nextInt(100);
        if (model.sessions().isEmpty() || draw < 6) {
            openSession();
        } else if (draw < 32) {
            offer(new Step.Send(pick(model.sessions()), pick(sources).target, note()));
        } else if (draw < 42) {
            openConsumer();
        } else if (draw < 55) {
            end(pick(model.sessions()));
        } else if (draw < 64) {
            inspect(pick(sources));
        } else if (!model.readers().isEmpty()) {
            use(pick(model.readers()));
        }
    }

    private void openSession() {
        if (model.sessions().size() < MAX_SESSIONS) {
            Mode mode = Mode.AUTO;
            if (uses(Feature.XA, 45)) {
                mode = Mode.XA;
            } else if (uses(Feature.TRANSACTIONS, 45)) {
                mode = Mode.TRANSACTED;
            } else if (uses(Feature.CLIENT_ACKNOWLEDGE, 55)) {
                mode = Mode.CLIENT;
            }
            offer(new Step.OpenSession(++sessions, mode));
        }
    }

    private void openConsumer() {
        if (model.readers().size() < MAX_CONSUMERS) {
            Source source = pick(sources);
            boolean noLocal = (source == Source.TOPIC || source == Source.DURABLE) && uses(Feature.NO_LOCAL, 50);
            Filter filter = !noLocal ? filter() : uses(Feature.SELECTORS, 50) ? Filter.FOREIGN_RED : Filter.FOREIGN;
            offer(new Step.OpenConsumer(++consumers, pick(model.sessions()), source, filter));
        }
    }

    private void end(int session) {
        if (chance(12)) {
            offer(new Step.End(session, Ending.CLOSE));
        } else if (chance(model.mode(session) == Mode.AUTO ? 90 : 60)) {
            offer(new Step.End(session, model.mode(session).isTransacted() ? Ending.COMMIT : Ending.ACKNOWLEDGE));
        } else {
            giveBack(session);
        }
    }

    private void giveBack(int session) {
        offer(new Step.End(session, model.mode(session).isTransacted() ? Ending.ROLLBACK : Ending.RECOVER));
    }

    private void inspect(Source source) {
        if (source.isQueue() && uses(Feature.BROWSERS, 35)) {
            offer(new Step.Browse(source, filter()));
        } else if (source.isDurable() && chance(40)) {
            offer(new Step.Unsubscribe(source));
        } else {
            offer(new Step.Empty(pick(List.of(Bin.values())), source.target));
        }
    }

    /** A receive that finds nothing restricts the following steps, so it is rare. */
    private void use(Reader reader) {
        boolean hasNext = reader.backlog().next(reader).isPresent();
        if (chance(reader.backlog().isUncertain() ? 70 : 6)) {
            offer(new Step.CloseConsumer(reader.number()));
        } else if (hasNext && model.mode(reader.session()) != Mode.AUTO && uses(Feature.REDELIVERY, 12)) {
            for (int round = random.nextInt(Model.DELIVERY_LIMIT); round >= 0; round--) {
                receive(reader, 1 + random.nextInt(2));
                giveBack(reader.session());
            }
        } else if (hasNext) {
            receive(reader, 1 + random.nextInt(3));
        } else if (chance(reader.backlog().entries.isEmpty() ? 5 : 25)) {
            offer(new Step.Receive(reader.number(), true));
        }
    }

    private void receive(Reader reader, int atMost) {
        for (int i = 0; i < atMost && reader.backlog().next(reader).isPresent(); i++) {
            offer(new Step.Receive(reader.number(), uses(Feature.RECEIVE_NO_WAIT, 60)));
        }
    }

    private Note note() {
        String group = uses(Feature.GROUPS, 70) ? pick(List.of("A", "A", "B")) : null;
        String color = uses(Feature.SELECTORS, 75) ? pick(List.of("red", "blue")) : null;
        int priority = uses(Feature.PRIORITY, 50) ? pick(List.of(0, 3, 5, 9)) : Message.DEFAULT_PRIORITY;
        if (group != null && priority != Message.DEFAULT_PRIORITY && !features.contains(Feature.GROUPS_UNLIKE_ARTEMIS)) {
            priority = Message.DEFAULT_PRIORITY;
        }
        Timing timing = Timing.PLAIN;
        if (uses(Feature.EXPIRY, 35)) {
            timing = chance(60) ? Timing.EXPIRED : Timing.LIVES_AN_HOUR;
        } else if (uses(Feature.DELIVERY_DELAY, 30)) {
            timing = chance(50) ? Timing.DELAYED_BRIEFLY : Timing.DELAYED_AN_HOUR;
        }
        return new Note(++notes, group, color, priority, timing, uses(Feature.NO_LOCAL, 60));
    }

    private Filter filter() {
        return uses(Feature.SELECTORS, 55) ? pick(Stream.of(Filter.values()).filter(each -> !each.noLocal()).toList()) : Filter.NONE;
    }

    private void offer(Step step) {
        if (model.apply(step)) {
            steps.add(step);
        }
    }

    private boolean uses(Feature feature, int percent) {
        return chance(percent) && features.contains(feature);
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
