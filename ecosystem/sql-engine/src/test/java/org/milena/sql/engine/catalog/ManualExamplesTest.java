package org.milena.sql.engine.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.sql.engine.TestEngine;
import org.milena.testing.SecondTier;

/** Every statement in the SQL reference and in the translations from ksqlDB can be planned over the topics that those pages describe. */
@SecondTier
class ManualExamplesTest {

    private static final Pattern EXAMPLE = Pattern.compile("(?s)```sql\n(.*?)```");
    private static final Pattern WINDOW = Pattern.compile("\\| `((?:HOP|SESSION|CUMULATE)\\(.*?)`");

    private static EmbeddedBroker broker;
    private static TestTopics kafka;

    @BeforeAll
    static void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir);
        kafka = new TestTopics(broker);
        Map.of("orders", "{'id':1,'customer':'c','product':'p','amount':1.5}", "payments", "{'order_id':1,'card':'debit'}",
                "customers", "{'name':'Ada','region':'north'}").forEach((topic, value) -> {
                    kafka.create(topic, 1, topic.equals("customers"));
                    kafka.send(topic, "c", value);
                });
    }

    @AfterAll
    static void stop() {
        kafka.close();
        broker.close();
    }

    static Stream<String> examples() throws IOException {
        Path pages = Path.of("../../docs/develop");
        StringBuilder text = new StringBuilder();
        for (String page : List.of("sql-reference.md", "sql-differences.md")) {
            text.append(Files.readString(pages.resolve(page)));
        }
        return Stream.concat(EXAMPLE.matcher(text).results().map(match -> match.group(1)), WINDOW.matcher(text).results()
                .map(match -> "SELECT customer, COUNT(*) FROM " + match.group(1) + " GROUP BY customer, window_start, window_end")).distinct();
    }

    @ParameterizedTest
    @MethodSource("examples")
    void isValid(String statement) {
        assertThat(TestEngine.shared().call("check", Map.of("session", TestEngine.session(broker.bootstrap(), kafka.registry().url()),
                "statement", statement)).path("sources").toString()).contains("orders");
    }
}
