package org.milena.broker.handler.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.protocol.schema.ShareWatchSchemas.MAX_ADDED;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.Struct;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.api.security.AclOperations;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.schema.ShareWatchSchemas;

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

    private Struct watch(long id, String selector) {
        return new Struct(ShareWatchSchemas.WATCH).set("id", id).set("group_id", queue.name).set("topic_id", queue.topicId).set("partition", 0)
                .set("selector", StandardCharsets.UTF_8.encode(selector));
    }

    private void send(int maxWaitMs, List<Long> removed, Struct... added) throws IOException {
        Struct request = new Struct(ShareWatchSchemas.REQUEST).set("max_wait_ms", maxWaitMs).set("removed", removed.toArray()).set("added", added);
        ByteBuffer header = MessageUtil.toByteBufferAccessor(
                new RequestHeaderData().setRequestApiKey(PrivateApiKey.WATCH_SHARE_RECORDS.id()).setClientId("wire"), (short) 1).buffer();
        int size = header.remaining() + request.sizeOf();
        ByteBuffer frame = ByteBuffer.allocate(4 + size).putInt(size).put(header);
        request.writeTo(frame);
        client.wire.send(frame.flip());
    }

    private List<String> ended() throws IOException {
        return Stream.of(ShareWatchSchemas.RESPONSE.read(client.wire.receive().position(4)).getArray("ended")).map(Struct.class::cast)
                .map(each -> each.getLong("id") + " " + Errors.forCode(each.getShort("error_code"))).toList();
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
        send(LONG_MS, List.of(), watch(1, "= ="), watch(2, "").set("topic_id", new Uuid(7, 7)), watch(3, "").set("group_id", ""), watch(4, ""));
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
        send(0, List.of(), LongStream.range(0, MAX_ADDED / 2 + 1).mapToObj(id -> watch(id, countsAs200)).toArray(Struct[]::new));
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
