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

/** Tests that any broker accepts requests that only the controller can execute, and forwards them. */
class ForwardedRequestTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3);

    @BeforeEach
    void start() {
        cluster.world.advance(2_000);
    }

    private SimNode controller() {
        return cluster.nodes.stream().filter(node -> node.isResponsive() && node.image().controllerId() == node.id).findAny().orElseThrow();
    }

    private SimNode nonController() {
        return cluster.nodes.stream().filter(node -> node.isResponsive() && node.image().controllerId() != node.id).findAny().orElseThrow();
    }

    private static CreateTopicsRequestData createRequest(String name, int timeoutMs) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(timeoutMs);
        request.topics().add(new CreatableTopic().setName(name).setNumPartitions(1).setReplicationFactor((short) 1));
        return request;
    }

    private static Errors errorOf(CompletableFuture<ApiMessage> response, String name) {
        assertThat(response).as("the response for %s", name).isDone(); // Otherwise join() would block forever.
        return Errors.forCode(((CreateTopicsResponseData) response.join()).topics().find(name).errorCode());
    }

    @Test
    void aNewTopicIsInTheMetadataOfTheBrokerThatResponds() {
        for (int i = 0; i < 30; i++) { // Repeated because the simulation reorders messages at random.
            SimNode node = cluster.nodes.get(i % 3);
            String name = "topic-" + i;
            CompletableFuture<Boolean> isVisible = new CompletableFuture<>();
            CompletableFuture<ApiMessage> response = node.sendRequest(createRequest(name, 10_000));
            response.thenRun(() -> isVisible.complete(node.image().topic(name) != null));
            cluster.world.advance(100);
            assertThat(errorOf(response, name)).isEqualTo(Errors.NONE);
            assertThat(isVisible).as("broker %d knows %s when it responds", node.id, name).isCompletedWithValue(true);
        }
    }

    @Test
    void topicGroupAndBrokerConfigsAreAltered() {
        CompletableFuture<ApiMessage> topic = nonController().sendRequest(createRequest("orders", 10_000));
        cluster.world.advance(1_000);
        assertThat(errorOf(topic, "orders")).isEqualTo(Errors.NONE);
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        addConfig(request, ConfigResource.Type.TOPIC, "orders", "retention.ms", "1000");
        addConfig(request, ConfigResource.Type.GROUP, "readers", "consumer.session.timeout.ms", "50000");
        addConfig(request, ConfigResource.Type.BROKER, String.valueOf(nonController().id), "log.retention.ms", "2000");
        addConfig(request, ConfigResource.Type.BROKER, "7", "log.retention.ms", "2000");
        SimNode broker = nonController();
        CompletableFuture<ApiMessage> response = broker.sendRequest(request);
        cluster.world.advance(100);
        assertThat(((IncrementalAlterConfigsResponseData) response.join()).responses()).extracting(each -> Errors.forCode(each.errorCode()))
                .containsExactly(Errors.NONE, Errors.NONE, Errors.NONE, Errors.INVALID_REQUEST);
        assertThat(broker.image().topic("orders").configs()).isEqualTo(Map.of("retention.ms", "1000"));
        assertThat(broker.image().groupConfigs()).containsKey("readers");
        assertThat(broker.image().brokerConfigs()).containsOnlyKeys(String.valueOf(broker.id));
    }

    private static void addConfig(IncrementalAlterConfigsRequestData request, ConfigResource.Type type, String name, String key, String value) {
        AlterConfigsResource resource = new AlterConfigsResource().setResourceType(type.id()).setResourceName(name);
        resource.configs().add(new AlterableConfig().setName(key).setValue(value));
        request.resources().add(resource);
    }

    @Test
    void autoTopicCreationIsForwardedToTheController() {
        SimNode broker = nonController();
        MetadataRequestData request = new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName("wanted")))
                .setAllowAutoTopicCreation(true);
        broker.sendRequest(request);
        cluster.world.advance(1_000);
        assertThat(broker.image().topic("wanted")).isNotNull();
    }

    /** The forwarding broker cannot learn of the new controller until it reaches the database again. */
    @Test
    void aForwardedRequestWaitsForTheNextControllerUntilItsTimeout() {
        SimNode broker = nonController();
        broker.setStoreUnreachable(true);
        controller().kill();
        CompletableFuture<ApiMessage> shortTimeout = broker.sendRequest(createRequest("soon", 300));
        CompletableFuture<ApiMessage> longTimeout = broker.sendRequest(createRequest("late", 10_000));
        cluster.world.advance(400);
        assertThat(errorOf(shortTimeout, "soon")).as("a retriable error").isEqualTo(Errors.NOT_CONTROLLER);
        assertThat(longTimeout).isNotDone();
        broker.setStoreUnreachable(false);
        cluster.world.advance(9_000);
        assertThat(errorOf(longTimeout, "late")).isEqualTo(Errors.NONE);
        assertThat(broker.image().topic("late")).isNotNull();
    }

    @Test
    void aForwardedRequestIsNotForwardedAgain() {
        CompletableFuture<ApiMessage> response = nonController().serve(controller().id, ApiKeys.CREATE_TOPICS, (short) 7,
                createRequest("astray", 10_000));
        cluster.world.advance(100);
        assertThat(errorOf(response, "astray")).isEqualTo(Errors.NOT_CONTROLLER);
    }
}
