package org.milena.broker.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.QuotaOperations.Entity;
import org.milena.broker.api.security.QuotaType;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** A connection that the broker has muted is silent through no fault of its client. */
class MutedConnectionTest {

    @Test
    void isNotClosedAsIdle(@TempDir Path dir) throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir); WireClient idle = new WireClient(broker.port());
             WireClient muted = new WireClient(broker.port())) {
            broker.broker().operations().quotas().alter(new Caller("test", Caller.Origin.APPLICATION, null), new Entity(Map.of("client-id", "wire")),
                    Map.of(QuotaType.CONTROLLER_MUTATION_RATE, 1e-6), Set.of()).toCompletableFuture().join();
            idle.call(ApiKeys.API_VERSIONS, 2, new ApiVersionsRequestData());
            CreateTopicsRequestData create = new CreateTopicsRequestData().setTimeoutMs(60_000);
            create.topics().add(new CreateTopicsRequestData.CreatableTopic().setName("t").setNumPartitions(1).setReplicationFactor((short) 1));
            muted.call(ApiKeys.CREATE_TOPICS, 5, create);
            BrokerServer server = (BrokerServer) broker.broker().server();
            List<Channel> channels = server.channels();

            Wait.until("the idle connection is closed", () -> {
                server.sweep(System.nanoTime() + TimeUnit.DAYS.toNanos(1));
                return server.connectionCount() < 2;
            });
            server.sweep(System.nanoTime() + TimeUnit.DAYS.toNanos(1));
            channels.forEach(channel -> channel.eventLoop().submit(() -> { }).syncUninterruptibly());

            assertThat(idle.closedByServer()).isTrue();
            assertThat(channels).filteredOn(Channel::isOpen).hasSize(1);
        }
    }
}
