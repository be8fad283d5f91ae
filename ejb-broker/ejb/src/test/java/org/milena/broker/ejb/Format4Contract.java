package org.milena.broker.ejb;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.api.security.AclOperations;
import org.milena.testing.Wait;

/** What must be found in a broker's data of format 4, which release 0.3 wrote. {@code UpgradeIT} covers schemas, connectors and queries. */
abstract class Format4Contract extends ReleasedDataContract {

    private static final User SINGLE_SIGN_ON = new User("sam", Role.OPERATOR, List.of("shop"), List.of(), true);

    Format4Contract(Fixture fixture) {
        super(fixture);
    }

    @Override
    List<User> releasedUsers() {
        return List.of(ADMINISTRATOR, OPERATOR, READER, SINGLE_SIGN_ON);
    }

    @Test
    void theTokenOfASingleSignOnAccountWorks() throws Exception {
        assertThat(users().loginByToken(brokers().token("single-sign-on"), ADDRESS)).isEqualTo(SINGLE_SIGN_ON);
    }

    @Test
    void aUserKeepsBothScramKeys() {
        assertThat(users().loginMethods(ADMIN, "minji").mechanisms()).contains("SCRAM-SHA-256", "SCRAM-SHA-512");
    }

    @Test
    void aclsAndTheirModeRemain() throws Exception {
        AclOperations acls = brokers().first().operations().acls();

        assertThat(acls.list(ADMIN, new ListQuery("", 0, 10)).toCompletableFuture().get(PATIENCE_S, SECONDS).entries()).extracting(Acl::toString)
                .containsExactlyInAnyOrder("ALLOW User:billing from * to READ TOPIC:LITERAL:accounts",
                        "ALLOW User:jürgen from * to READ GROUP:PREFIXED:bücher-", "DENY User:minji from 192.0.2.1 to ALL TOPIC:LITERAL:greetings");
        assertThat(acls.status(ADMIN).toCompletableFuture().get(PATIENCE_S, SECONDS).mode()).isEqualTo(AclMode.SHADOW);
    }

    @Test
    void quotasRemain() throws Exception {
        assertThat(admin().describeClientQuotas(ClientQuotaFilter.all()).entities().get(PATIENCE_S, SECONDS))
                .isEqualTo(Map.of(new ClientQuotaEntity(Map.of("user", "jürgen")), Map.of("producer_byte_rate", 1_234_567.0)));
    }

    /** Of the offsets 2490 to 2499, the release's member accepted 2490, 2491 and 2495, rejected 2493 and released the others. */
    @Test
    void aShareGroupDeliversOnlyItsReleasedRecordsAndContinuesTheirCounts() throws Exception {
        assertThat(deliveryCounts("queue", "segmented", counts -> counts.containsKey(2499L)))
                .isEqualTo(Map.of(2492L, 2, 2494L, 2, 2496L, 2, 2497L, 2, 2498L, 2, 2499L, 2));
        assertThat(config(ConfigResource.Type.GROUP, "queue", "share.delivery.count.limit")).isEqualTo("7");
    }

    /** Accepts the records of a share group until the condition holds, and returns their delivery counts by offset. */
    Map<Long, Integer> deliveryCounts(String group, String topic, Predicate<Map<Long, Integer>> isComplete) {
        Map<Long, Integer> counts = new TreeMap<>();
        try (KafkaShareConsumer<String, String> member = new KafkaShareConsumer<>(Map.of("bootstrap.servers", brokers().bootstrap(),
                "group.id", group), new StringDeserializer(), new StringDeserializer())) {
            member.subscribe(List.of(topic));
            Wait.until("the records of " + topic, () -> {
                member.poll(Duration.ofMillis(100)).forEach(each -> counts.put(each.offset(), (int) each.deliveryCount().orElseThrow()));
                return isComplete.test(counts);
            });
            member.commitSync();
        }
        return counts;
    }
}
