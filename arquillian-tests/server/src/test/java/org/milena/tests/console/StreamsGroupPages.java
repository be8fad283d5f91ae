package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatRequest;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.Assertions;
import org.milena.testing.Wait;

/** The page of a Streams group. */
final class StreamsGroupPages {

    private static final String CLIENT = "<img src=x>-StreamThread-1";

    private StreamsGroupPages() {
    }

    /** The group begins as a classic one with a committed offset. Its member's heartbeats create the changelog and receive both tasks. */
    static void tasksAreShownWithTheirOwnersAndLag(Console console) throws Exception {
        String name = "streamed-" + Uuid.randomUuid();
        try (Admin admin = console.createAdminClient(); KafkaProducer<String, String> producer =
                new KafkaProducer<>(Map.of("bootstrap.servers", console.bootstrap()), new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic(name, 2, (short) 1))).all().get();
            producer.send(new ProducerRecord<>(name, 1, null, "unread")).get();
            admin.alterConsumerGroupOffsets(name, Map.of(new TopicPartition(name, 1), new OffsetAndMetadata(0))).all().get();
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name),
                    List.of(new AlterConfigOp(new ConfigEntry("streams.initial.rebalance.delay.ms", "0"), AlterConfigOp.OpType.SET)))).all().get();
        }
        Page page = console.admin();
        try {
            Wait.untilAsserted("the member has both tasks", () -> {
                Assertions.assertThat(join(console, name).activeTasks()).hasSize(1);
                page.navigate(console.url() + "/group?name=" + name);
                Assertions.assertThat(page.locator("#tasks tbody tr").allTextContents()).satisfiesExactly(
                        row -> Assertions.assertThat(row).contains("0_0", name + "-0", CLIENT),
                        row -> Assertions.assertThat(row).contains("0_1", name + "-1", CLIENT));
            });
            assertThat(page.locator("#tasks tbody .number").last()).hasText("1");
            assertThat(page.locator("#figures")).containsText("Protocol: streams");
            assertThat(page.locator("#tasks img")).hasCount(0);
            console.assertAccessible(page);
        } finally {
            page.context().close();
        }
    }

    private static StreamsGroupHeartbeatResponseData join(Console console, String name) throws IOException {
        Subtopology subtopology = new Subtopology().setSubtopologyId("0").setSourceTopics(List.of(name))
                .setStateChangelogTopics(List.of(new TopicInfo().setName(name + "-changelog")));
        StreamsGroupHeartbeatRequestData data = new StreamsGroupHeartbeatRequestData().setGroupId(name).setMemberId("m").setProcessId("p")
                .setRebalanceTimeoutMs(60_000).setTopology(new Topology().setSubtopologies(List.of(subtopology)))
                .setActiveTasks(List.of()).setStandbyTasks(List.of()).setWarmupTasks(List.of());
        RequestHeader header = new RequestHeader(ApiKeys.STREAMS_GROUP_HEARTBEAT, (short) 1, CLIENT, 1);
        ByteBuffer request = new StreamsGroupHeartbeatRequest(data, header.apiVersion()).serializeWithHeader(header);
        String[] address = console.bootstrap().split(":");
        try (Socket socket = new Socket(address[0], Integer.parseInt(address[1]))) {
            socket.setSoTimeout((int) Wait.TIMEOUT.toMillis());
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(request.remaining());
            out.write(request.array(), request.arrayOffset(), request.remaining());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            return (StreamsGroupHeartbeatResponseData) AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header).data();
        }
    }
}
