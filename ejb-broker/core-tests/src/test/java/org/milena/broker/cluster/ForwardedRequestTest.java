package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Any broker takes requests that only the controller can carry out. */
class ForwardedRequestTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3);

    @BeforeEach
    void start() {
        cluster.world.advance(2_000);
    }

    private SimNode controller() {
        return cluster.nodes.stream().filter(node -> node.answers() && node.image().controllerId() == node.id).findAny().orElseThrow();
    }

    private SimNode other() {
        return cluster.nodes.stream().filter(node -> node.answers() && node.image().controllerId() != node.id).findAny().orElseThrow();
    }

    private static CreateTopicsRequestData creation(String name, int timeoutMs) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(timeoutMs);
        request.topics().add(new CreatableTopic().setName(name).setNumPartitions(1).setReplicationFactor((short) 1));
        return request;
    }

    private static Errors created(CompletableFuture<ApiMessage> answer, String name) {
        assertThat(answer).as("the answer on %s", name).isDone(); // nothing would complete it while this thread waits
        return Errors.forCode(((CreateTopicsResponseData) answer.join()).topics().find(name).errorCode());
    }

    @Test
    void whoAsksAnyBrokerFindsTheNewTopicThere() {
        for (int i = 0; i < 30; i++) { // messages of the simulation overtake each other
            SimNode node = cluster.nodes.get(i % 3);
            String name = "topic-" + i;
            CompletableFuture<Boolean> isSeen = new CompletableFuture<>();
            CompletableFuture<ApiMessage> answer = node.ask(creation(name, 10_000));
            answer.thenRun(() -> isSeen.complete(node.image().topic(name) != null));
            cluster.world.advance(100);
            assertThat(created(answer, name)).isEqualTo(Errors.NONE);
            assertThat(isSeen).as("broker %d knows %s with its answer", node.id, name).isCompletedWithValue(true);
        }
    }

    @Test
    void settingsOfTopicsGroupsAndBrokersAreAltered() {
        CompletableFuture<ApiMessage> topic = other().ask(creation("orders", 10_000));
        cluster.world.advance(1_000);
        assertThat(created(topic, "orders")).isEqualTo(Errors.NONE);
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        add(request, ConfigResource.Type.TOPIC, "orders", "retention.ms", "1000");
        add(request, ConfigResource.Type.GROUP, "readers", "consumer.session.timeout.ms", "50000");
        add(request, ConfigResource.Type.BROKER, String.valueOf(other().id), "log.retention.ms", "2000");
        add(request, ConfigResource.Type.BROKER, "7", "log.retention.ms", "2000");
        SimNode asked = other();
        CompletableFuture<ApiMessage> answer = asked.ask(request);
        cluster.world.advance(100);
        assertThat(((IncrementalAlterConfigsResponseData) answer.join()).responses()).extracting(each -> Errors.forCode(each.errorCode()))
                .containsExactly(Errors.NONE, Errors.NONE, Errors.NONE, Errors.INVALID_REQUEST);
        assertThat(asked.image().topic("orders").configs()).isEqualTo(Map.of("retention.ms", "1000"));
        assertThat(asked.image().groupConfigs()).containsKey("readers");
        assertThat(asked.image().brokerConfigs()).containsOnlyKeys(String.valueOf(asked.id));
    }

    private static void add(IncrementalAlterConfigsRequestData request, ConfigResource.Type type, String name, String key, String value) {
        AlterConfigsResource resource = new AlterConfigsResource().setResourceType(type.id()).setResourceName(name);
        resource.configs().add(new AlterableConfig().setName(key).setValue(value));
        request.resources().add(resource);
    }

    @Test
    void aTopicThatMetadataIsAskedForIsMadeByTheController() {
        SimNode asked = other();
        MetadataRequestData request = new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName("wanted")))
                .setAllowAutoTopicCreation(true);
        asked.ask(request);
        cluster.world.advance(1_000);
        assertThat(asked.image().topic("wanted")).isNotNull();
    }

    /** The broker that is asked can't see who the next one is until the database is back. */
    @Test
    void theNextControllerIsWaitedFor() {
        SimNode asked = other();
        asked.cutFromStore(true);
        controller().kill();
        CompletableFuture<ApiMessage> soon = asked.ask(creation("soon", 300));
        CompletableFuture<ApiMessage> late = asked.ask(creation("late", 10_000));
        cluster.world.advance(400);
        assertThat(created(soon, "soon")).as("clients try again").isEqualTo(Errors.NOT_CONTROLLER);
        assertThat(late).isNotDone();
        asked.cutFromStore(false);
        cluster.world.advance(9_000);
        assertThat(created(late, "late")).isEqualTo(Errors.NONE);
        assertThat(asked.image().topic("late")).isNotNull();
    }

    @Test
    void whatABrokerHasSentOnIsNotSentOnAgain() {
        CompletableFuture<ApiMessage> answer = other().serve(controller().id, ApiKeys.CREATE_TOPICS, (short) 7, creation("astray", 10_000));
        cluster.world.advance(100);
        assertThat(created(answer, "astray")).isEqualTo(Errors.NOT_CONTROLLER);
    }
}
