package org.apache.kafka.common.test.junit;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.implementation.StubMethod;
import net.bytebuddy.matcher.ElementMatchers;
import net.bytebuddy.pool.TypePool;
import org.apache.kafka.common.test.api.ClusterTemplate;
import org.apache.kafka.common.test.api.ClusterTest;
import org.apache.kafka.common.test.api.ClusterTests;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs the tests of Kafka's suite that the process which has started it names. Each request to that process is a line of tab-separated words on the
 * standard output, and its response a line on the standard input.
 */
public final class SuiteRunner implements TestExecutionListener {

    /** It has no cluster, and cannot be loaded without the tests of Connect. */
    private static final String NEEDS_CONNECT = ".ConnectPluginPathTest";
    private static final String SHARE_TEST = "org.apache.kafka.clients.consumer.ShareConsumerTest";
    private static final int TRACE_LINES = 40;
    /** The tests replace the standard streams. */
    private static final PrintStream OUT = System.out;
    private static final BufferedReader IN = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));

    /** @param jars those with the tests */
    public static void main(String[] jars) throws IOException, URISyntaxException {
        skipInternalChecks();
        System.setOut(System.err);
        System.clearProperty("log4j2.loggerContextFactory"); // Some tests read the log, which needs the full Log4j.
        Map<String, Method> tests = find(jars);
        Launcher launcher = LauncherFactory.create();
        request("found", String.join(" ", tests.keySet()));
        for (String name = request("next"); !name.isEmpty(); name = request("next")) {
            Method test = tests.get(name);
            launcher.execute(LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectMethod(test.getDeclaringClass(), test))
                    .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true").build(), new SuiteRunner());
        }
        Runtime.getRuntime().halt(0);
    }

    /**
     * Most tests of share consumers end with a look at Kafka's topic {@code __share_group_state}, or at a meter in the broker's JVM. The first
     * process puts their class before Kafka's on the class path, without those two checks.
     */
    private static void skipInternalChecks() throws IOException, URISyntaxException {
        Path classes = Path.of(SuiteRunner.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        if (Files.notExists(classes.resolve(SHARE_TEST.replace('.', '/') + ".class"))) {
            TypeDescription test = TypePool.Default.ofSystemLoader().describe(SHARE_TEST).resolve();
            new ByteBuddy().redefine(test, ClassFileLocator.ForClassLoader.ofSystemLoader())
                    .method(ElementMatchers.namedOneOf("verifyShareGroupStateTopicRecordsProduced", "verifyYammerMetricCount"))
                    .intercept(StubMethod.INSTANCE).make().saveIn(classes.toFile());
        }
    }

    private static Map<String, Method> find(String[] jars) {
        Set<Class<?>> annotations = Set.of(ClusterTest.class, ClusterTests.class, ClusterTemplate.class);
        return Stream.of(jars).flatMap(jar -> ReflectionSupport.streamAllClassesInClasspathRoot(Path.of(jar).toUri(), type -> true,
                        name -> name.endsWith("Test") && !name.endsWith(NEEDS_CONNECT)))
                .flatMap(SuiteRunner::methods)
                .filter(method -> Stream.of(method.getAnnotations()).anyMatch(annotation -> annotations.contains(annotation.annotationType())))
                .collect(Collectors.toMap(method -> method.getDeclaringClass().getSimpleName() + "#" + method.getName(), method -> method,
                        (one, other) -> {
                            throw new IllegalStateException("Two tests have the same name: " + one + " and " + other);
                        }, TreeMap::new));
    }

    private static Stream<Method> methods(Class<?> type) {
        return Stream.of(type.getDeclaredMethods());
    }

    /** A response that begins with "!" reports a failure. */
    static synchronized String request(String... words) {
        OUT.println(Stream.of(words).map(word -> word.replaceAll("[\\t\\r\\n]+", " ")).collect(Collectors.joining("\t")));
        try {
            String response = IN.readLine();
            if (response == null) {
                Runtime.getRuntime().halt(1);
            }
            if (response.startsWith("!")) {
                throw new IllegalStateException(response.substring(1));
            }
            return response;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() != TestExecutionResult.Status.SUCCESSFUL) {
            StringWriter trace = new StringWriter();
            result.getThrowable().ifPresent(failure -> failure.printStackTrace(new PrintWriter(trace)));
            request("failed", trace.toString().lines().filter(line -> !line.matches("\\s+at (org\\.junit|java\\.base).*")).limit(TRACE_LINES)
                    .collect(Collectors.joining(" | ")));
        } else if (test.isTest()) {
            request("passed");
        }
    }
}
