package org.milena.jms.suites.judge;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

    private static final int PROGRAMS = 24;
    private static final int LONG_PROGRAMS = 500;
    private static final Duration PATIENCE = Duration.ofMillis(Long.getLong("judge.patience.ms", Wait.TIMEOUT.toMillis()));

    /** Milena's broker becomes slower with the destinations of earlier programs. */
    private static final int PROGRAMS_PER_BROKER = 40;

    /** Starts a broker in an empty directory. */
    @FunctionalInterface
    private interface Starter {

        Provider start(Path dir) throws Exception;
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

    private void runPrograms(Starter starter) {
        Set<Feature> enabled = Feature.enabled();
        Seeds.forEach(PROGRAMS, LONG_PROGRAMS, random -> {
            if (provider == null) {
                provider = starter.start(Files.createTempDirectory(dir, "broker"));
            }
            if (check(new Generator(random, enabled)) && ++passed % PROGRAMS_PER_BROKER == 0) {
                stopProvider();
            }
        });
        System.out.println(passed + " programs have passed");
    }

    /** Returns false if the program is not for this provider. */
    private boolean check(Generator generator) throws Exception {
        List<Step> steps = generator.generate();
        Program program = Model.plan(generator.features(), steps);
        if (!provider.canRun(program)) {
            return false;
        }
        Optional<Difference> difference = Interpreter.run(provider, program, PATIENCE);
        if (difference.isPresent()) {
            System.out.println(provider + " differs from the model. Before shrinking:\n" + difference.get());
            Difference shrunk = new Shrinker(provider, generator.features(), steps, difference.get()).shrink();
            throw new AssertionError(provider + " differs from the model:\n" + shrunk, shrunk.thrown());
        }
        return true;
    }
}
