package org.milena.web.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.web.security.Preset.Field.APPLICATION_ID;
import static org.milena.web.security.Preset.Field.CLIENT_ID;
import static org.milena.web.security.Preset.Field.GROUP;
import static org.milena.web.security.Preset.Field.READ_TOPICS;
import static org.milena.web.security.Preset.Field.RESOURCE_MANAGER;
import static org.milena.web.security.Preset.Field.TRANSACTIONAL_ID;
import static org.milena.web.security.Preset.Field.WRITE_TOPICS;
import static org.milena.web.security.TypedTest.assertRefused;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The ACLs of each preset. */
class PresetTest {

    private static List<String> acls(Preset preset, Map<Preset.Field, String> values) {
        return preset.acls("app", values).stream().map(acl -> acl.toString().replace("ALLOW User:app from * to ", "")).toList();
    }

    @Test
    void producersGetWhatKafkaAclsGrants() {
        assertThat(acls(Preset.PRODUCER, Map.of(WRITE_TOPICS, " t, t,")))
                .containsExactly("WRITE TOPIC:LITERAL:t", "DESCRIBE TOPIC:LITERAL:t", "CREATE TOPIC:LITERAL:t");
        assertThat(acls(Preset.IDEMPOTENT_PRODUCER, Map.of(WRITE_TOPICS, "*"))).hasSize(4)
                .contains("WRITE TOPIC:LITERAL:*", "IDEMPOTENT_WRITE CLUSTER:LITERAL:kafka-cluster");
        assertThat(acls(Preset.TRANSACTIONAL_PRODUCER, Map.of(WRITE_TOPICS, "t", TRANSACTIONAL_ID, "tx-*"))).hasSize(5)
                .contains("WRITE TRANSACTIONAL_ID:PREFIXED:tx-", "DESCRIBE TRANSACTIONAL_ID:PREFIXED:tx-");
    }

    @Test
    void aConsumersGroupMayContainCommas() {
        assertThat(acls(Preset.CONSUMER, Map.of(READ_TOPICS, "orders-*", GROUP, "a, b")))
                .containsExactly("READ TOPIC:PREFIXED:orders-", "DESCRIBE TOPIC:PREFIXED:orders-", "READ GROUP:LITERAL:a, b");
    }

    @Test
    void aStreamsApplicationOwnsItsPrefix() {
        assertThat(acls(Preset.STREAMS, Map.of(APPLICATION_ID, "count", READ_TOPICS, "in"))).containsExactly("READ TOPIC:LITERAL:in",
                "DESCRIBE TOPIC:LITERAL:in", "READ GROUP:LITERAL:count", "ALL TOPIC:PREFIXED:count-", "WRITE TRANSACTIONAL_ID:PREFIXED:count-",
                "DESCRIBE TRANSACTIONAL_ID:PREFIXED:count-");
    }

    @Test
    void aConnectorGetsItsResourceManagerAndDeadLetterTopics() {
        assertThat(acls(Preset.CONNECTOR, Map.of(RESOURCE_MANAGER, "shop", READ_TOPICS, "in more-*", GROUP, "g", CLIENT_ID, "c")))
                .filteredOn(acl -> !acl.startsWith("READ"))
                .containsExactly("DESCRIBE TOPIC:LITERAL:in", "DESCRIBE TOPIC:PREFIXED:more-", "WRITE TOPIC:LITERAL:in.DLT",
                        "CREATE TOPIC:LITERAL:in.DLT", "DESCRIBE TOPIC:LITERAL:__transaction_state", "WRITE TRANSACTIONAL_ID:LITERAL:shop",
                        "WRITE TRANSACTIONAL_ID:PREFIXED:shop#", "WRITE TRANSACTIONAL_ID:PREFIXED:c-");
    }

    @Test
    void refusesMissingAndUnusedFields() {
        assertRefused("writeTopics", "is required", () -> acls(Preset.PRODUCER, Map.of(WRITE_TOPICS, " , ")));
        assertRefused("group", "does not use", () -> acls(Preset.PRODUCER, Map.of(WRITE_TOPICS, "t", GROUP, "g")));
        assertRefused("group", "is required", () -> acls(Preset.CONNECTOR, Map.of(RESOURCE_MANAGER, "shop", READ_TOPICS, "t")));
        assertRefused("applicationId", "exact name", () -> acls(Preset.STREAMS, Map.of(APPLICATION_ID, "*", READ_TOPICS, "t")));
    }
}
