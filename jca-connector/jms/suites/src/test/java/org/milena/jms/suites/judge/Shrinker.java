package org.milena.jms.suites.judge;

import jakarta.jms.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.milena.jms.suites.judge.Interpreter.Difference;
import org.milena.jms.suites.judge.Note.Timing;

/**
 * Removes steps and attributes from a failing program while it still fails. The test has failed by then, so the short patience and the time limit
 * affect only the report.
 */
final class Shrinker {

    private static final Duration PATIENCE = Duration.ofMillis(Long.getLong("judge.shrink.patience.ms", 2_000));
    private static final Duration TIME_LIMIT = Duration.ofSeconds(Long.getLong("judge.shrink.seconds", 90));

    private final Provider provider;
    private final Set<Feature> features;
    private final Set<Program> tried = new HashSet<>();
    private final long startNanos = System.nanoTime();
    private List<Step> steps;
    private Difference difference;

    Shrinker(Provider provider, Set<Feature> features, List<Step> steps, Difference difference) {
        this.provider = provider;
        this.features = features;
        this.steps = steps;
        this.difference = difference;
    }

    Difference shrink() throws Exception {
        adoptIfFailing(steps.subList(0, Math.min(steps.size(), difference.index() + 1)));
        List<Step> before;
        do {
            before = steps;
            for (int length = Math.max(1, steps.size() / 4); length > 0; length /= 2) {
                removeRuns(length);
            }
            simplifySteps();
        } while (!steps.equals(before));
        return difference;
    }

    private void removeRuns(int length) throws Exception {
        for (int end = steps.size(); end > 0; end = Math.min(steps.size(), end - length)) {
            List<Step> candidate = new ArrayList<>(steps);
            candidate.subList(Math.max(0, end - length), end).clear();
            adoptIfFailing(candidate);
        }
    }

    private void simplifySteps() throws Exception {
        for (int index = 0; index < steps.size(); index++) {
            for (Step simpler : simpler(steps.get(index))) {
                List<Step> candidate = new ArrayList<>(steps);
                if (!simpler.equals(candidate.set(index, simpler)) && adoptIfFailing(candidate)) {
                    break;
                }
            }
        }
    }

    private static List<Step> simpler(Step step) {
        if (step instanceof Step.OpenConsumer open) {
            return List.of(new Step.OpenConsumer(open.consumer(), open.session(), open.source(), Filter.NONE));
        }
        if (step instanceof Step.Send send) {
            Note note = send.note();
            return List.of(new Note(note.number(), null, note.color(), note.priority(), note.timing(), note.isForeign()),
                            new Note(note.number(), note.group(), null, note.priority(), note.timing(), note.isForeign()),
                            new Note(note.number(), note.group(), note.color(), Message.DEFAULT_PRIORITY, note.timing(), note.isForeign()),
                            new Note(note.number(), note.group(), note.color(), note.priority(), Timing.PLAIN, note.isForeign()))
                    .stream().<Step>map(each -> new Step.Send(send.session(), send.target(), each)).toList();
        }
        return List.of();
    }

    private boolean adoptIfFailing(List<Step> candidate) throws Exception {
        Model model = new Model(features);
        List<Step> accepted = new ArrayList<>();
        for (Step step : candidate) {
            if (model.apply(step)) {
                accepted.add(step);
            }
        }
        Program program = Model.plan(features, accepted);
        if (System.nanoTime() - startNanos > TIME_LIMIT.toNanos() || !provider.canRun(program) || !tried.add(program)) {
            return false;
        }
        Optional<Difference> found = Interpreter.run(provider, program, PATIENCE);
        if (found.isPresent()) {
            steps = accepted;
            difference = found.get();
        }
        return found.isPresent();
    }
}
