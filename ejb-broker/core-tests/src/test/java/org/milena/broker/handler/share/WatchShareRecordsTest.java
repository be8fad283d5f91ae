package org.milena.broker.handler.share;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.api.security.AclOperations;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.PrivateMessages;
import org.milena.protocol.message.MessageLimits;
import org.milena.protocol.message.WatchShareRecordsRequestData;
import org.milena.protocol.message.WatchShareRecordsRequestData.AddedWatch;
import org.milena.protocol.message.WatchShareRecordsResponseData;

/** The watches of idle consumers, on the wire. */
class WatchShareRecordsTest {

    private static final int LONG_MS = 600_000;

    private EmbeddedBroker broker;
    private Admin admin;
    private ShareQueue queue;
    private ShareWire client;

    @BeforeEach
    void start(@TempDir Path dir) throws Exception {
        broker = EmbeddedBroker.start(dir);
        admin = Admin.create(broker.properties());
        queue = new ShareQueue(broker, admin);
        client = queue.member();
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        admin.close();
        broker.close();
    }

    private AddedWatch watch(long id, String selector) {
        return new AddedWatch().setId(id).setGroupId(queue.name).setTopicId(queue.topicId).setPartition(0)
                .setSelector(StandardCharsets.UTF_8.encode(selector));
    }

    private void send(int maxWaitMs, List<Long> removed, AddedWatch... added) throws IOException {
        WatchShareRecordsRequestData request = new WatchShareRecordsRequestData().setMaxWaitMs(maxWaitMs).setRemoved(removed)
                .setAdded(List.of(added));
        client.wire.send(PrivateMessages.frame(request, 0));
    }

    private List<String> ended() throws IOException {
        return PrivateMessages.response(client.wire.receive(), new WatchShareRecordsResponseData()).ended().stream()
                .map(each -> each.id() + " " + Errors.forCode(each.errorCode())).toList();
    }

    @Test
    void onlyAWatchThatMatchesEndsAndItsRecordIsNotDeliveredByThat() throws Exception {
        send(LONG_MS, List.of(), watch(1, "colour = 'red'"), watch(2, "colour IS NULL"), watch(3, ""));
        send(LONG_MS, List.of(3L));
        assertThat(ended()).as("the next request ends a wait").isEmpty();
        queue.append(2, 1);
        assertThat(ended()).containsExactly("2 NONE");
        assertThat(broker.broker().shareSessions()).isZero();
        try (ShareWire member = queue.member()) {
            assertThat(member.take(2)).isEqualTo("0-1x1");
            send(0, List.of(), watch(4, ""));
            assertThat(ended()).as("both records are locked").isEmpty();
        }
        send(LONG_MS, List.of());
        assertThat(ended()).containsExactly("4 NONE");
    }

    @Test
    void aBadWatchEndsAloneWithTheErrorOfAFetch() throws Exception {
        send(LONG_MS, List.of(), watch(1, "= ="), watch(2, "").setTopicId(new Uuid(7, 7)), watch(3, "").setGroupId(""), watch(4, ""));
        assertThat(ended()).containsExactly("1 INVALID_REQUEST", "2 UNKNOWN_TOPIC_ID", "3 INVALID_REQUEST");
        send(LONG_MS, List.of());
        admin.deleteTopics(List.of(queue.name)).all().get();
        assertThat(ended()).singleElement().asString().startsWith("4 ").isNotEqualTo("4 NONE");
    }

    @Test
    void aWatchNeedsReadOnItsGroupAndItsTopic() throws Exception {
        queue.append(1, 1);
        Caller anna = new Caller("anna", Caller.Origin.CONSOLE, "127.0.0.1");
        AclOperations acls = broker.broker().operations().acls();
        acls.setMode(anna, AclMode.ENFORCE).toCompletableFuture().join();
        List<String> outcomes = new ArrayList<>();
        for (Acl.ResourceType type : List.of(Acl.ResourceType.GROUP, Acl.ResourceType.TOPIC)) {
            send(LONG_MS, List.of(), watch(1, ""));
            outcomes.addAll(ended());
            acls.create(anna, List.of(Acl.allow("User:ANONYMOUS", Acl.Operation.READ, type, Acl.PatternType.LITERAL, queue.name)))
                    .toCompletableFuture().join();
        }
        send(LONG_MS, List.of(), watch(1, ""));
        outcomes.addAll(ended());
        assertThat(outcomes).containsExactly("1 GROUP_AUTHORIZATION_FAILED", "1 TOPIC_AUTHORIZATION_FAILED", "1 NONE");
    }

    @Test
    void aConnectionCannotUseUpTheBrokersWatches() throws Exception {
        String countsAs200 = "colour = '" + "x".repeat(199 * 128) + "'";
        send(0, List.of(), LongStream.range(0, MessageLimits.ADDED_WATCHES / 2 + 1).mapToObj(id -> watch(id, countsAs200))
                .toArray(AddedWatch[]::new));
        assertThat(ended()).containsExactly("100 SHARE_SESSION_LIMIT_REACHED");
        send(0, List.of(0L), watch(100, countsAs200));
        assertThat(ended()).isEmpty();
        ShareWire greedy = client;
        try (greedy) {
            client = queue.member();
            send(0, List.of(), watch(0, countsAs200));
            assertThat(ended()).isEmpty();
        }
    }
}
