package org.milena.tests.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.milena.testing.server.AppServer;
import org.milena.tests.server.Servers;

/** What was written for the first release runs on this one: an application, and whoever reads routes and metrics. */
class ReleasedApplicationIT {

    private static final Pattern SERIES = Pattern.compile("([a-zA-Z_:0-9]+)(?:\\{(.*)})? .*");
    private static final Pattern LABEL = Pattern.compile("([a-zA-Z_]+)=\"(?:[^\"\\\\]|\\\\.)*\"");

    private AppServer server;

    private static EnterpriseArchive released() {
        return ShrinkWrap.create(EnterpriseArchive.class, "released.ear")
                .addAsModule(Servers.RAR.toFile(), "milena-connector.rar")
                .addAsModule(ShrinkWrap.create(JavaArchive.class, "released-ejb.jar").addClasses(ReleasedReceiver.class, ReleasedBatchReceiver.class,
                        ReleasedDeserializer.class, ReleasedSender.class))
                .addAsModule(ShrinkWrap.create(WebArchive.class, "released.war").addClass(ReleasedServlet.class));
    }

    @Test
    void applicationRoutesAndMetricsOfTheFirstReleaseGoOnWorking() throws Exception {
        server = Servers.SHARED.withMilena();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", server.bootstrap()))) {
            // The first record has a fixed timestamp, which is older than the default retention.
            admin.createTopics(Stream.of("released-in", "released-out", "released-batches", "released-other")
                    .map(topic -> new NewTopic(topic, 1, (short) 1).configs(Map.of("retention.ms", "-1"))).toList()).all().get();
        }
        Servers.deploy(server, released());
        assertThat(get("/released/send?value=hello").lines()).containsExactly("released-in", "1", "MESSAGE_TOO_LARGE false");

        assertThat(await("released-out", 2)).extracting(ConsumerRecord::value)
                .containsExactly("released-in 0 0 1767225600000 key hello! source servlet 1", "sum");
        assertThat(await("released-in.dead", 1)).singleElement().satisfies(record -> {
            assertThat(record.value()).isEqualTo("bad");
            assertThat(header(record, "milena.dead-letter.attempts")).isEqualTo("2");
            assertThat(header(record, "milena.dead-letter.cause")).isEqualTo("java.lang.IllegalArgumentException");
            assertThat(header(record, "milena.dead-letter.cause.message")).isEqualTo("bad!");
            assertThat(header(record, "milena.dead-letter.group")).isEqualTo("released-single");
        });
        assertThat(await("released-batches", 2)).extracting(ConsumerRecord::value).containsExactly("hello", "bad");

        assertThat(get("/milena/")).contains("Milena", "Ready.");
        for (String route : List.of("/milena/health", "/milena/health/ready", "/milena/health/live")) {
            assertThat(get(route)).startsWith("{\"status\":\"UP\",\"checks\":[");
        }
        assertThat(missing(get("/milena/metrics"))).as("metrics of the first release that are gone").isEmpty();
    }

    private static String header(ConsumerRecord<String, String> record, String name) {
        return new String(record.headers().lastHeader(name).value(), StandardCharsets.UTF_8);
    }

    private String get(String path) throws IOException, InterruptedException {
        HttpResponse<String> answer = server.get(path);
        assertThat(answer.statusCode()).as(path + ": " + answer.body()).isEqualTo(200);
        return answer.body();
    }

    /** The first records of a topic that nobody has made yet. */
    private List<ConsumerRecord<String, String>> await(String topic, int count) {
        List<ConsumerRecord<String, String>> read = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", server.bootstrap(),
                "group.id", "reader-of-" + topic, "auto.offset.reset", "earliest", "isolation.level", "read_committed", "metadata.max.age.ms", "500"),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            server.await(count + " records of " + topic, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(read::add);
                return read.size() >= count;
            });
        }
        return read;
    }

    /** Which series of the first release there is none of, with at least the labels that it had. */
    private static List<String> missing(String exposition) throws IOException {
        Map<String, Set<Set<String>>> labels = new HashMap<>();
        exposition.lines().filter(line -> !line.startsWith("#")).map(SERIES::matcher).filter(Matcher::matches).forEach(series ->
                labels.computeIfAbsent(series.group(1), name -> new HashSet<>()).add(series.group(2) == null ? Set.of() : names(series.group(2))));
        try (InputStream released = ReleasedApplicationIT.class.getResourceAsStream("/release/metrics-0.1.txt")) {
            return new String(released.readAllBytes(), StandardCharsets.UTF_8).lines().filter(line -> {
                String[] series = line.split(" ");
                Set<String> wanted = series.length == 1 ? Set.of() : new HashSet<>(Arrays.asList(series[1].split(",")));
                return labels.getOrDefault(series[0], Set.of()).stream().noneMatch(has -> wanted.isEmpty() ? has.isEmpty() : has.containsAll(wanted));
            }).toList();
        }
    }

    private static Set<String> names(String labels) {
        return LABEL.matcher(labels).results().map(label -> label.group(1)).collect(Collectors.toSet());
    }
}
