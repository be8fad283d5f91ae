package org.milena.sql.engine.flink;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.apache.flink.core.fs.local.LocalFileSystem;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Flink must write checkpoints to the directory in which the engine looks for them. */
class JobOptionsTest {

    @ParameterizedTest
    @ValueSource(strings = {"checkpoints", "sql checkpoints", "100%", "a%20b", "team #1?", "[a]"})
    void flinkResolvesALocationToTheSameDirectory(String name) {
        Path directory = Path.of(name, "query").toAbsolutePath();
        var parsed = new org.apache.flink.core.fs.Path(JobOptions.location(directory));

        assertThat(parsed.toUri()).hasScheme("file");
        assertThat(LocalFileSystem.getSharedInstance().pathToFile(parsed).toPath()).isEqualTo(directory);
    }
}
