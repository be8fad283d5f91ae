package org.milena.jms.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import junit.framework.TestCase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;
import org.objectweb.jtests.jms.admin.Admin;

/**
 * Runs the JORAM conformance tests for JMS 1.1 on one broker. The system property {@code joram} selects tests by a regular expression.
 *
 * <p>Tests run in parallel, because they wait more than they compute. The subclasses of {@code PubSubTestCase} all use the same two client ids,
 * and so run one at a time.
 */
class JoramTest {

    private static final ExecutorService PARALLEL = Executors.newFixedThreadPool(8);
    private static final ExecutorService SERIAL = Executors.newSingleThreadExecutor();
    private static EmbeddedBroker broker;

    @BeforeAll
    static void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir);
        JoramAdmin.useBroker(broker.bootstrap());
    }

    @AfterAll
    static void stop() {
        PARALLEL.shutdownNow();
        SERIAL.shutdownNow();
        broker.close();
    }

    @TestFactory
    List<DynamicTest> conformance() throws Exception {
        ClassLoader loader = new JoramClassLoader();
        Class<?> fixedClientIds = loader.loadClass(JoramClassLoader.FRAMEWORK + "PubSubTestCase");
        List<TestCase> cases = testCases(loader);
        assertThat(cases).hasSize(196);

        List<DynamicTest> tests = new ArrayList<>();
        for (TestCase test : cases) {
            String name = test.getClass().getSimpleName() + "." + test.getName();
            if (name.matches(System.getProperty("joram", ".*"))) {
                Future<?> outcome = (fixedClientIds.isInstance(test) ? SERIAL : PARALLEL).submit(() -> run(name, test));
                tests.add(dynamicTest(name, () -> await(outcome)));
            }
        }
        return tests;
    }

    private static List<TestCase> testCases(ClassLoader loader) throws Exception {
        List<TestCase> cases = new ArrayList<>();
        try (JarFile jar = new JarFile(Path.of(Admin.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toFile())) {
            for (String entry : jar.stream().map(JarEntry::getName).filter(name -> name.endsWith("Test.class")).sorted().toList()) {
                Class<? extends TestCase> type = loader.loadClass(entry.replace(".class", "").replace('/', '.')).asSubclass(TestCase.class);
                Stream<String> methods = Arrays.stream(type.getMethods()).map(Method::getName);
                for (String method : methods.filter(name -> name.startsWith("test")).sorted().toList()) {
                    cases.add(type.getConstructor(String.class).newInstance(method));
                }
            }
        }
        return cases;
    }

    private static void run(String name, TestCase test) {
        try {
            test.runBare();
        } catch (Throwable e) {
            throw new AssertionError(name + ": " + e, e);
        }
    }

    private static void await(Future<?> outcome) throws Throwable {
        try {
            outcome.get(Wait.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause();
        } finally {
            // Interrupts a test that hangs, so that its thread can run the next one.
            outcome.cancel(true);
        }
    }
}
