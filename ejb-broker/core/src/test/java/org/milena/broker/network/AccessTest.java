package org.milena.broker.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.handler.Access;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.audit.AuditLog;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.operation.LocalNumbers;
import org.milena.broker.operation.Operations;
import org.milena.broker.testing.Logged;
import org.milena.broker.time.BrokerClock;

/** Who may not is refused before the handler, be it a client or a user of the console; and both are recorded. */
class AccessTest {

    private static final short VERSION = ApiKeys.DELETE_TOPICS.latestVersion();

    private final Access onlyAnna = (caller, request) -> {
        if (!caller.principal().getName().equals("anna") || caller.clientAddress().isAnyLocalAddress()) {
            throw new TopicAuthorizationException("Only Anna may");
        }
    };
    private final Logged audit = new Logged(AuditLog.CATEGORY);
    private final ExecutorService answers = Executors.newSingleThreadExecutor();
    private EventLoops loops;
    private BrokerServer server;
    private Operations operations;

    @BeforeEach
    void start() throws Exception {
        ApiRegistry registry = new ApiRegistry().guard(onlyAnna, new AuditLog()).<DeleteTopicsRequestData>register(ApiKeys.DELETE_TOPICS,
                (context, request) -> context.reply(new DeleteTopicsResponseData()));
        loops = new EventLoops(Thread::new, 1);
        NetworkConfig config = new NetworkConfig(List.of(new NetworkConfig.Endpoint("PLAINTEXT", "127.0.0.1", 0)), 1 << 20, 8 << 20,
                2, Integer.MAX_VALUE, 600_000, -1, -1, 50, 10);
        server = new BrokerServer(config, loops, List.of(loops.newDirectoryLoops(1, 0)), registry, RequestListener.NONE, () -> true);
        server.start();
        MetadataImage image = new MetadataImage(1, "", 1, List.of(), Map.of(), Map.of(), Map.of(), Map.of());
        operations = new Operations(registry, () -> image, caller -> NameLimits.NONE, () -> BrokerConfig.of(Map.of()), loops::controlExecutor,
                answers, loops.timer(), BrokerClock.SYSTEM, new LocalNumbers(null, null, null, null, null), null);
    }

    @AfterEach
    void stop() {
        audit.close();
        operations.close();
        answers.shutdown();
        server.close();
        loops.close();
    }

    @Test
    void aClientGetsTheRequestsOwnError() throws Exception {
        ByteBuffer frame = RequestUtils.serialize(new RequestHeaderData().setRequestApiKey(ApiKeys.DELETE_TOPICS.id).setRequestApiVersion(VERSION)
                .setClientId("eve\n"), ApiKeys.DELETE_TOPICS.requestHeaderVersion(VERSION),
                new DeleteTopicsRequestData().setTopics(List.of(new DeleteTopicState().setName("orders"))), VERSION);
        ByteBufferAccessor answer = new ByteBufferAccessor(new InVmAccess(server, 1).apply(1, () -> { }).apply(frame).toCompletableFuture().get());
        new ResponseHeaderData(answer, ApiKeys.DELETE_TOPICS.responseHeaderVersion(VERSION));
        assertThat(new DeleteTopicsResponseData(answer, VERSION).responses()).hasSize(1).allMatch(topic ->
                topic.name().equals("orders") && topic.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED.code());
        assertThat(audit.messages()).hasSize(1).first().asString().startsWith("DeleteTopics by User:ANONYMOUS from ")
                .endsWith(" through PLAINTEXT, client \"eve\\n\": TOPIC_AUTHORIZATION_FAILED \"orders\"");
    }

    @Test
    void aUserOfTheConsoleIsToldWhy() throws Exception {
        delete("anna", "2001:db8::1");
        assertThatThrownBy(() -> delete("eve", "192.0.2.1")).hasRootCauseMessage("Topic orders can't be deleted: Only Anna may");
        assertThatThrownBy(() -> delete("anna", "localhost")).as("a name is no address")
                .hasRootCauseMessage("Topic orders can't be deleted: Only Anna may");
        assertThat(audit.messages()).containsExactly("DeleteTopics by User:anna from 2001:db8:0:0:0:0:0:1 through console: done \"orders\"",
                "DeleteTopics by User:eve from 192.0.2.1 through console: TOPIC_AUTHORIZATION_FAILED \"orders\"",
                "DeleteTopics by User:anna from 0.0.0.0 through console: TOPIC_AUTHORIZATION_FAILED \"orders\"");
    }

    @Test
    void aCallerWithoutAnAddressIsFromNowhere() {
        new AuditLog().record(new Caller("bean", Caller.Origin.APPLICATION, null), "CreateUser", "admin", null, null, "done");
        assertThat(audit.messages()).containsExactly("CreateUser by User:bean through application: done \"admin\"");
    }

    private void delete(String name, String address) throws Exception {
        operations.topics().delete(new Caller(name, Caller.Origin.CONSOLE, address), "orders").toCompletableFuture().get(30, TimeUnit.SECONDS);
    }
}
