package org.milena.jms.suites.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.jms.suites.judge.Interpreter.Difference;
import org.milena.testing.SecondTier;
import org.milena.testing.Seeds;
import org.milena.testing.Wait;

/**
 * Artemis and Milena give the deliveries that the {@link Model} predicts. A failure on Artemis is a fault of the model. {@code -Djudge.off} switches
 * {@linkplain Feature features} off, and {@code -Djudge.patience.ms} shortens the wait for a message that does not come.
 */
@SecondTier
class GeneratedProgramsTest {

    private static final int PROGRAMS = 12;
    /** From these, the few are chosen that have all pairs. */
    private static final int DRAFTS = 20_000;
    private static final int LONG_PROGRAMS = 500;
    private static final Duration PATIENCE = Duration.ofMillis(Long.getLong("judge.patience.ms", Wait.TIMEOUT.toMillis()));

    /** Milena's broker becomes slower with the destinations of earlier programs. */
    private static final int PROGRAMS_PER_BROKER = 40;

    /** Starts a broker in an empty directory. */
    @FunctionalInterface
    private interface Starter {

        Provider start(Path dir) throws Exception;
    }

    /** A generated program, with what the shrinker needs. */
    private record Draft(Set<Feature> features, List<Step> steps, Program program) {

        static Draft of(Random random) {
            Generator generator = new Generator(random, Feature.enabled());
            List<Step> steps = generator.generate();
            return new Draft(generator.features(), steps, Model.plan(generator.features(), steps));
        }
    }

    @TempDir
    Path dir;
    private Provider provider;
    private int passed;

    @AfterEach
    void stopProvider() throws Exception {
        if (provider != null) {
            provider.close();
            provider = null;
        }
    }

    @Test
    void artemisAgreesWithTheModel() {
        runPrograms(ArtemisProvider::new);
    }

    @Test
    void milenaAgreesWithTheModel() {
        runPrograms(MilenaProvider::new);
    }

    @Test
    void milenaAgreesOnEveryPairOfFeatures() throws Exception {
        Random random = new Random(Long.getLong("judge.pairs.seed", 0));
        List<Draft> drafts = Stream.generate(() -> Draft.of(random)).limit(DRAFTS).toList();
        Set<Pair> missing = new HashSet<>(Pair.all());
        ToLongFunction<Draft> gain = draft -> draft.program().pairs().stream().filter(missing::contains).count();
        while (!missing.isEmpty()) {
            Draft best = Collections.max(drafts, Comparator.comparingLong(gain));
            assertThat(gain.applyAsLong(best)).as("the number of these pairs that are ever drawn: %s", missing).isPositive();
            check(MilenaProvider::new, best);
            missing.removeAll(best.program().pairs());
        }
        System.out.println(passed + " programs have all " + Pair.all().size() + " pairs");
    }

    private void runPrograms(Starter starter) {
        Seeds.forEach(PROGRAMS, LONG_PROGRAMS, random -> check(starter, Draft.of(random)));
        System.out.println(passed + " programs have passed");
    }

    /** Skips a program that is not for this provider. */
    private void check(Starter starter, Draft draft) throws Exception {
        if (provider == null) {
            provider = starter.start(Files.createTempDirectory(dir, "broker"));
        }
        if (!provider.canRun(draft.program())) {
            return;
        }
        Optional<Difference> difference = Interpreter.run(provider, draft.program(), PATIENCE);
        if (difference.isPresent()) {
            System.out.println(provider + " differs from the model. Before shrinking:\n" + difference.get());
            Difference shrunk = new Shrinker(provider, draft.features(), draft.steps(), difference.get()).shrink();
            throw new AssertionError(provider + " differs from the model:\n" + shrunk, shrunk.thrown());
        }
        if (++passed % PROGRAMS_PER_BROKER == 0) {
            stopProvider();
        }
    }
}
