package org.milena.sql.engine.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.sql.engine.TestEngine;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;

/** A query commits nothing from a topic that has replaced its source, whether the new one is longer or shorter. */
@SecondTier
class RecreatedSourceTest {

    private static final TestEngine ENGINE = TestEngine.shared();
    private static TimeTopics topics;

    @BeforeAll
    static void start(@TempDir Path directory) {
        topics = new TimeTopics(directory);
    }

    @AfterEach
    void dropQueries() {
        topics.dropQueries();
    }

    @AfterAll
    static void stop() {
        topics.close();
    }

    @Test
    void refusesToResume() throws Exception {
        failsWithTheReason(true, 50);
    }

    @LongRun
    @Test
    void namesADeletedSource() throws Exception {
        String source = topics.create(1, "delete");
        topics.event(source, 1, 1, "a");
        TestEngine.Query query = topics.persist(ENGINE, source, "SELECT id FROM " + source, Map.of());
        topics.results(source, 1);
        ENGINE.stop(query);
        topics.delete(source);
        ENGINE.start(query, true, false);
        assertThat(ENGINE.awaitState(query, "FAILED").toString()).contains("topic " + source + " ");
    }

    @LongRun
    @ParameterizedTest
    @CsvSource({"false, 50", "false, 2", "false, 0"})
    void failsWithTheReason(boolean stopped, int newRecords) throws Exception {
        String source = topics.create(1, "delete");
        topics.event(source, 1, 1, "a");
        topics.event(source, 2, 2, "a");
        TestEngine.Query query = topics.persist(ENGINE, source, "SELECT id FROM " + source, Map.of());
        topics.results(source, 2);
        if (stopped) {
            ENGINE.stop(query);
        }
        topics.replace(source, newRecords);
        if (stopped) {
            ENGINE.start(query, true, false);
        }
        assertThat(ENGINE.awaitState(query, "FAILED").toString()).contains("The topic " + source + " was deleted and created again");
        assertThat(topics.results(source, 2)).containsExactly(1, 2);
    }
}
