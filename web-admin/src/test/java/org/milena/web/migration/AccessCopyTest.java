package org.milena.web.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.access.FaultyAccessStore;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.QuotaOperations;
import org.milena.broker.api.security.QuotaType;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.web.connect.ConfigText;
import org.milena.web.page.Await;
import org.milena.web.security.AllAcls;

/** Copying a source's ACLs and quotas into an embedded broker. */
class AccessCopyTest {

    private static final JsonObject SOURCE = ConfigText.parseObject("""
            {"acls":[{"principal":"User:billing","host":"*","permission":"ALLOW","operation":"READ","resourceType":"TOPIC",
                      "patternType":"PREFIXED","resourceName":"orders"},
                     {"principal":"User:kafka","host":"*","permission":"ALLOW","operation":"ALL","resourceType":"CLUSTER",
                      "patternType":"LITERAL","resourceName":"kafka-cluster"}],
             "quotas":[{"entity":{"user":null},"key":"producer_byte_rate","value":1.0E7},
                       {"entity":{"user":"billing"},"key":"producer_byte_rate","value":5000.0},
                       {"entity":{"user":"billing"},"key":"vendor_rate","value":1.0}]}""");

    @Test
    void onlyAnAdministratorCopiesAndSeesTheEffectsFirst(@TempDir Path directory) {
        try (EmbeddedBroker milena = EmbeddedBroker.startWithUsers(directory, new InMemoryMetadataStore(),
                Map.of("allow.everyone.if.no.acl.found", "true"), FaultyAccessStore.withAdministrator("anna"))) {
            var acls = milena.broker().operations().acls();
            var quotas = milena.broker().operations().quotas();
            Caller anna = new Caller("anna", Caller.Origin.CONSOLE, null);
            QuotaType rate = QuotaType.forKey("producer_byte_rate").orElseThrow();
            Await.result(quotas.alter(anna, new QuotaOperations.Entity(Map.of("user", "billing")), Map.of(rate, 7000.0), Set.of()));
            milena.broker().access().users().save(anna, new User("olga", Role.OPERATOR, List.of(), List.of(), false));
            assertThatThrownBy(() -> new AccessCopy(SOURCE, acls, quotas, new Caller("olga", Caller.Origin.CONSOLE, null)))
                    .hasMessageContaining("administrator");

            AccessCopy copy = new AccessCopy(SOURCE, acls, quotas, anna);
            assertThat(copy.getEffects()).hasSize(2).asString().contains("TOPIC:PREFIXED:orders gets its first ACL", "user=<default>");
            assertThat(copy.getSkipped()).hasSize(3).asString().contains("User:kafka", "another limit", "vendor_rate");
            assertThat(Await.result(AllAcls.matching(acls, anna, ""))).isEmpty();
            copy.apply();

            assertThat(Await.result(AllAcls.matching(acls, anna, ""))).hasToString("[ALLOW User:billing from * to READ TOPIC:PREFIXED:orders]");
            assertThat(Await.result(quotas.list(anna))).extracting(quota -> quota.limits().get(rate)).containsExactlyInAnyOrder(1e7, 7000.0);
            AccessCopy again = new AccessCopy(SOURCE, acls, quotas, anna);
            assertThat(List.of(again.getAcls(), again.getQuotas(), again.getEffects())).allMatch(List::isEmpty);
            assertThat(again.getFingerprint()).isNotEqualTo(copy.getFingerprint());
        }
    }
}
