package org.milena.tests.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.process.Tools;
import org.milena.tests.broker.BrokerUnderTest;
import org.milena.tests.broker.Cluster;

/** A Kafka Streams application with {@code group.protocol=streams}, operated with {@code kafka-streams-groups}. */
@SecondTier
@ExtendWith(BrokerUnderTest.class)
class StreamsGroupTest {

    @Test
    void anApplicationRunsAndIsDescribedResetAndDeleted(@TempDir Path state) throws Exception {
        String input = Cluster.topic("lines", 2);
        String output = Cluster.topic("counted", 2);
        String group = Cluster.name("wordcount");
        StreamsTest.write(input, "the fox", "the dog");
        try (Tools tools = new Tools("--bootstrap-server", BrokerUnderTest.bootstrap())) {
            try (ExternalProcess application = StreamsTest.start(group, state, input, output, "exactly_once_v2", "streams")) {
                StreamsTest.awaitCounts(application, output, Map.of("the", 2L, "fox", 1L, "dog", 1L));
                Wait.untilAsserted("a stable group", () -> assertThat(run(tools, "--list", "--state").table()).contains(List.of(group, "Stable")));
                assertThat(run(tools, "--describe", "--group", group, "--members", "--verbose").out())
                        .contains("StreamThread-1", "0:[0,1]", "1:[0,1]");
                assertThat(run(tools, "--describe", "--group", group, "--offsets").out()).contains(input, group + "-words-repartition");
                application.closeInput();
                application.awaitSuccess(ExternalProcess.PATIENCE);
            }
            Wait.untilAsserted("an empty group", () -> assertThat(run(tools, "--list", "--state").table()).contains(List.of(group, "Empty")));

            run(tools, "--reset-offsets", "--group", group, "--all-input-topics", "--to-earliest", "--execute");
            assertThat(Cluster.committed(group)).anySatisfy((partition, offset) -> assertThat(partition.topic()).isEqualTo(input))
                    .allSatisfy((partition, offset) -> assertThat(partition.topic().equals(input) ? offset.offset() : 0).isZero());
            run(tools, "--delete", "--group", group, "--delete-all-internal-topics");

            assertThat(run(tools, "--list").lines()).doesNotContain(group);
            assertThat(Cluster.get(Cluster.admin().listTopics().names())).noneMatch(topic -> topic.startsWith(group));
        }
    }

    private static Tools.Result run(Tools tools, String... arguments) {
        return tools.run("org.apache.kafka.tools.streams.StreamsGroupCommand", arguments).ok();
    }
}
