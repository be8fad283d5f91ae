package org.milena.broker.handler.acl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.Member;
import org.milena.broker.config.AuthorizerKeys;
import org.milena.broker.controller.AdminFixture;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.handler.TestRequest;
import org.milena.broker.testing.TestAuthorizers;

/** What keeps an otherwise valid change of ACLs or security configs from being made. */
class SecurityChangeGuardsTest {

    private static Member member(int id, int level) {
        return new Member(id, id, 1, Member.State.ACTIVE, List.of(), null, level);
    }

    @Test
    void aclsAndTheModeAreRefusedDuringARollingUpgrade(@TempDir Path dir) {
        AdminFixture broker = new AdminFixture(dir);
        ((RegisteredBrokers) broker.admin.features()).update(new ClusterView(1, 1, 1, Feature.SECURITY.level() - 1,
                List.of(member(1, Feature.SECURITY.level()), member(2, Feature.SECURITY.level() - 1))), Map.of());
        ApiRegistry registry = new ApiRegistry();
        AclApis.register(registry, broker.cache, broker.admin);

        for (ApiMessage request : List.of(new CreateAclsRequestData(), new DeleteAclsRequestData(), new DescribeAclsRequestData())) {
            TestRequest context = new TestRequest(registry.of(request).spec(), 3, TestAuthorizers.UNRESTRICTED, -1);
            new RequestProcessor(registry).process(context, request);
            assertThatThrownBy(context::await).hasMessageContaining("brokers [2] run an earlier release");
        }
        var defaults = new AlterConfigsRequestData.AlterConfigsResource().setResourceType(ConfigResource.Type.BROKER.id());
        defaults.configs().add(new AlterConfigsRequestData.AlterableConfig().setName(AuthorizerKeys.MODE).setValue("enforce"));
        AlterConfigsRequestData enforce = new AlterConfigsRequestData();
        enforce.resources().add(defaults);
        assertThat(broker.admin.alterConfigs(enforce, TestAuthorizers.UNRESTRICTED).join().responses().get(0).errorMessage())
                .contains("brokers [2] run an earlier release");
    }

    @Test
    void alterConfigsNeedsThePermissionToRemoveASecurityKeyByOmission(@TempDir Path dir) {
        AdminFixture broker = new AdminFixture(dir);
        broker.store.alterConfigs("broker", "1", Map.of("ssl.keystore.location", dir.resolve("next.p12").toString()));
        broker.start();
        AlterConfigsRequestData omitAll = new AlterConfigsRequestData();
        omitAll.resources().add(new AlterConfigsRequestData.AlterConfigsResource().setResourceType(ConfigResource.Type.BROKER.id())
                .setResourceName("1"));
        Authorization sender = new Authorization(TestAuthorizers.denying(Resource.CLUSTER), TestAuthorizers.client("app"));

        assertThat(broker.admin.alterConfigs(omitAll, sender).join().responses().get(0).errorMessage())
                .startsWith("The request would change or remove [ssl.keystore.location]");
        assertThat(broker.image().brokerConfigs()).containsKey("1");
    }
}
