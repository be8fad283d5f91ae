package org.milena.broker.handler.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.TestGate;
import org.milena.broker.controller.AdminFixture;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.broker.group.GroupFixture;
import org.milena.broker.group.streams.Topologies;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.handler.TestRequest;
import org.milena.broker.testing.TestAuthorizers;

/** Share groups and Streams groups are refused while a broker of an earlier release is registered. */
class ShareGroupUpgradeTest {

    private static final String REFUSAL = "brokers [2] run an earlier release";

    @Test
    void noGroupIsCreated() throws Exception {
        GroupFixture groups = new GroupFixture();
        ApiRegistry registry = new ApiRegistry();
        ShareGroupApis.register(registry, groups.coordinator.shareGroups(), () -> groups.image,
                new TestGate().lacking(Feature.SHARE_GROUPS, List.of(2)), null);
        for (ApiMessage request : List.of(new AlterShareGroupOffsetsRequestData().setGroupId("g"),
                new ShareGroupHeartbeatRequestData().setGroupId("g").setMemberId("m").setSubscribedTopicNames(List.of("t")))) {
            TestRequest context = new TestRequest(registry.of(request).spec(), registry.of(request).spec().maxVersion(),
                    TestAuthorizers.UNRESTRICTED, -1);
            new RequestProcessor(registry).process(context, request);
            groups.world.run();
            assertThat(context.await().toString()).contains(REFUSAL);
        }
        assertThat(groups.log.appends()).isZero();
    }

    @Test
    void noShareConfigIsStored(@TempDir Path dir) {
        AdminFixture broker = new AdminFixture(dir);
        ((RegisteredBrokers) broker.admin.features()).update(new ClusterView(1, 1, 1, Feature.SHARE_GROUPS.level() - 1,
                List.of(member(1, Feature.SHARE_GROUPS.level()), member(2, Feature.SHARE_GROUPS.level() - 1))), Map.of());
        assertThat(alter(broker, "share.auto.offset.reset", "earliest")).contains(REFUSAL);
        assertThat(alter(broker, "errors.deadletterqueue.topic.name", "failed")).contains(REFUSAL);
        assertThat(alter(broker, "consumer.session.timeout.ms", "50000")).isNull();
    }

    @Test
    void streamsGroupsWaitForTheNextLevel(@TempDir Path dir) throws Exception {
        AdminFixture broker = new AdminFixture(dir);
        ((RegisteredBrokers) broker.admin.features()).update(new ClusterView(1, 1, 1, Feature.SHARE_GROUPS.level(),
                List.of(member(1, Feature.STREAMS_GROUPS.level()), member(2, Feature.SHARE_GROUPS.level()))), Map.of());
        GroupFixture groups = new GroupFixture();
        ApiRegistry registry = new ApiRegistry();
        StreamsGroupApis.register(registry, groups.coordinator.streamsGroups(), broker.admin.features(), groups.world);
        ApiMessage join = Topologies.join("g", "m", Topologies.reading("0", "t"));
        TestRequest context = new TestRequest(registry.of(join).spec(), (short) 1, TestAuthorizers.UNRESTRICTED, -1);

        new RequestProcessor(registry).process(context, join);

        assertThat(context.await().toString()).contains(REFUSAL);
        assertThat(alter(broker, "streams.num.standby.replicas", "1")).contains(REFUSAL);
        assertThat(broker.admin.features().isSupported(Feature.STREAMS_GROUPS)).isFalse();
    }

    private static Member member(int id, int level) {
        return new Member(id, id, 1, Member.State.ACTIVE, List.of(), null, level);
    }

    private static String alter(AdminFixture broker, String key, String value) {
        AlterConfigsRequestData.AlterConfigsResource group = new AlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(ConfigResource.Type.GROUP.id()).setResourceName("g");
        group.configs().add(new AlterConfigsRequestData.AlterableConfig().setName(key).setValue(value));
        AlterConfigsRequestData request = new AlterConfigsRequestData();
        request.resources().add(group);
        return broker.admin.alterConfigs(request, TestAuthorizers.UNRESTRICTED).join().responses().get(0).errorMessage();
    }
}
