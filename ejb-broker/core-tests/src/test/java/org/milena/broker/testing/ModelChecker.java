package org.milena.broker.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jetbrains.kotlinx.lincheck.Actor;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionResult;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenario;
import org.jetbrains.kotlinx.lincheck.execution.ResultWithClock;
import org.jetbrains.kotlinx.lincheck.util.LincheckResult;
import org.jetbrains.kotlinx.lincheck.util.VoidResult;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.verifier.Verifier;
import org.milena.testing.CheapJvm;

/**
 * Runs a {@link Scenario} under Lincheck's model checker, which chooses the thread switches. The same code always gets the same interleavings.
 *
 * <p>Lincheck attaches an agent and rewrites classes, including the JDK's, so it runs in a child JVM.
 */
public final class ModelChecker {

    /**
     * Each method with {@link Operation} runs once, on a thread of its own. An exception or a deadlock is a failure. Each interleaving gets a new
     * instance.
     */
    public interface Scenario {

        /** Runs after all threads have ended, and throws if their outcome is wrong. */
        void verify();
    }

    /** Lincheck's default for one interleaving includes the instrumentation, and could expire on an overloaded machine. */
    private static final long INTERLEAVING_TIMEOUT_MS = TimeUnit.MINUTES.toMillis(5);

    private ModelChecker() { }

    /** Fails with Lincheck's trace of the first wrong interleaving. The scenario's class must be public. */
    public static void check(Class<? extends Scenario> type, int interleavings) throws IOException, InterruptedException {
        // Netty's leak detection samples buffers at random, and Lincheck must be able to repeat an interleaving.
        List<String> command = CheapJvm.command("-Dio.netty.leakDetection.level=disabled", "-cp", System.getProperty("java.class.path"),
                ModelChecker.class.getName(), type.getName(), String.valueOf(interleavings));
        Process child = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(child.waitFor()).withFailMessage("%s", output).isZero();
        } finally {
            child.destroyForcibly();
        }
    }

    /** An assertion for scenarios. Lincheck would need seconds to instrument AssertJ. */
    public static void require(boolean condition, String expectation) {
        if (!condition) {
            throw new AssertionError("Expected that " + expectation);
        }
    }

    public static void main(String[] arguments) throws ReflectiveOperationException {
        Class<? extends Scenario> type = Class.forName(arguments[0]).asSubclass(Scenario.class);
        List<List<Actor>> threads = Arrays.stream(type.getMethods()).filter(method -> method.isAnnotationPresent(Operation.class))
                .sorted(Comparator.comparing(Method::getName)).map(method -> List.of(new Actor(method, List.of()))).toList();
        Actor verification = new Actor(type.getMethod("verify"), List.of());
        new ModelCheckingOptions().iterations(0).addCustomScenario(new ExecutionScenario(List.of(), threads, List.of(verification), null))
                .invocationsPerIteration(Integer.parseInt(arguments[1])).invocationTimeout$lincheck(INTERLEAVING_TIMEOUT_MS)
                .minimizeFailedScenario(false).verifier(NothingThrown.class).check(type);
    }

    /** Lincheck's default would accept an exception that the operations also throw in some sequential order. */
    public static final class NothingThrown implements Verifier {

        public NothingThrown(Class<?> specification) { }

        @Override
        public boolean verifyResults(ExecutionScenario scenario, ExecutionResult results) {
            Stream<LincheckResult> ofThreads = results.getParallelResultsWithClock().stream().flatMap(List::stream).map(ResultWithClock::getResult);
            return Stream.concat(ofThreads, results.getPostResults().stream()).allMatch(VoidResult.class::isInstance);
        }
    }
}
