package org.milena.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.registry.rest.Response;
import org.milena.testing.CheapJvm;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** Concurrent work on large schemas gets the right results in a JVM with a small heap. */
@SecondTier
class SmallHeapTest {

    private static final int THREADS = 12;

    @Test
    void concurrentChecksAndValidationsFit(@TempDir Path directory) throws Exception {
        Path output = directory.resolve("output");
        List<String> command = CheapJvm.command("-Xms64m", "-Xmx64m", "-Xmn16m", "-XX:+ExitOnOutOfMemoryError", "-cp",
                System.getProperty("java.class.path"), SmallHeapTest.class.getName(), directory.resolve("broker").toString());
        Process child = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            assertThat(child.waitFor(15, TimeUnit.MINUTES)).as("the end of the child JVM").isTrue();
            assertThat(child.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            child.destroyForcibly();
        }
    }

    public static void main(String[] arguments) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try (EmbeddedBroker broker = EmbeddedBroker.start(Path.of(arguments[0]))) {
            ApiClient client = ApiClient.of(broker);
            client.register("wide", wide(""));
            ObjectNode extended = wide("'note':{'type':'string'},");
            Callable<String> check = () -> {
                Response response;
                do { // 429 depends on the machine's load
                    response = client.send("POST /compatibility/subjects/wide/versions/latest", extended);
                } while (response.status() == 429);
                return new String(response.body(), StandardCharsets.UTF_8);
            };
            for (Future<String> verdict : threads.invokeAll(Collections.nCopies(THREADS, check))) {
                assertThat(verdict.get()).isEqualTo("{\"is_compatible\":true}");
            }

            int id = client.register("choices", json("{'anyOf':[" + joined(60, i -> "{'items':{'const':" + i + "}}") + "]}"));
            assertThat(problem(client, id, "[" + "99,".repeat(5000) + "99]")).get().asString().contains("enumeration");
            int array = client.register("array", json("{'type':'array'}"));
            String large = "[" + "{},".repeat(150_000) + "{}]";
            Callable<Optional<String>> validation = () -> problem(client, array, large);
            for (Future<Optional<String>> problem : threads.invokeAll(Collections.nCopies(THREADS, validation))) {
                assertThat(problem.get()).isEmpty();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static Optional<String> problem(ApiClient client, int id, String payload) {
        client.registry().catchUp(Wait.TIMEOUT);
        return new RegistryValidator(client.registry()).payloadProblem(id, StandardCharsets.UTF_8.encode(payload));
    }

    /** Has about 230 KB: 400 definitions, each with an enum. */
    private static ObjectNode wide(String extra) {
        String closed = "{'type':'object','additionalProperties':false,'properties':{";
        String type = closed + "'state':{'enum':['ON','OFF']}," + joined(20, i -> "'f" + i + "':{'type':'string'}") + "}}";
        return json(closed + extra + joined(400, i -> "'t" + i + "':{'$ref':'#/definitions/T" + i + "'}") + "},'definitions':{"
                + joined(400, i -> "'T" + i + "':" + type) + "}}");
    }

    private static ObjectNode json(String text) {
        return ApiClient.schema(text).put("schemaType", "JSON");
    }

    private static String joined(int count, IntFunction<String> element) {
        return IntStream.range(0, count).mapToObj(element).collect(Collectors.joining(","));
    }
}
