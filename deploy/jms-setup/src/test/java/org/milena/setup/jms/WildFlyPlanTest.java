package org.milena.setup.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The operations for configurations that a test with a real server does not have. */
class WildFlyPlanTest {

    private final Map<String, JsonNode> subsystems = new HashMap<>();
    private final Findings findings = new Findings(false);

    @BeforeEach
    void defaultProfile() throws IOException {
        for (String name : List.of("ee", "ejb3", "naming", "resource-adapters")) {
            subsystem(name, "{}");
        }
    }

    @Test
    void everyJndiNameOfArtemisIsCarriedOverWithItsTransactionBehaviour() throws IOException {
        subsystem("messaging-activemq", """
                {'server': {'default': {'jms-queue': {'orders': {'entries': ['jms/orders', 'java:global/orders']}},
                  'connection-factory': {'plain': {'entries': ['java:/Plain', 'java:jboss/exported/Remote']}},
                  'pooled-connection-factory': {'activemq-ra': {'entries': ['java:/JmsXA'], 'client-id': 'shop'}}}}}""");
        assertThat(String.join("\n", plan())).startsWith("/subsystem=messaging-activemq/server=\"default\":remove").contains(
                "admin-objects=\"java:/jms/orders\"/config-properties=Name:add(value=\"orders\")", "admin-objects=\"java:global/orders\":add",
                "milena-jms-local/connection-definitions=\"java:/Plain\"/config-properties=allowLocalTransactions",
                "milena-jms.rar/connection-definitions=\"java:/JmsXA\"/config-properties=clientId:add(value=\"shop\")").doesNotContain("exported");
        assertThat(findings.isRefused()).isFalse();
    }

    @Test
    void whatCannotBeCarriedOverIsRefused() throws IOException {
        subsystem("messaging-activemq", """
                {'jms-bridge': {'out': {}}, 'server': {'default': {'divert': {'copy': {}},
                  'jms-queue': {'a': {'entries': ['q'], 'selector': 'x=1'}}, 'jms-topic': {'a': {'entries': ['t']}}}}}""");
        subsystem("naming", "{'binding': {'java:/JmsXA': {'lookup': 'java:/wmq'}}}");
        subsystem("ejb3", "{'default-resource-adapter-name': 'wmq.rar'}");
        plan(new Destination("q", "other", true));
        assertThat(findings.refusals()).contains("jms-bridge out", "divert copy", "queue a has a selector", "both called a",
                "java:/JmsXA is bound to something else", "The default adapter wmq", "java:/q is already the queue a");
    }

    @Test
    void addressSettingsAreCarriedOverWithTheMostSpecificFirst() throws IOException {
        subsystem("messaging-activemq", """
                {'server': {'default': {'address-setting': {
                  '#': {'dead-letter-address': 'jms.queue.DLQ', 'max-size-bytes': 1, 'redelivery-delay': null},
                  'jms.queue.#': {'redelivery-delay': 5, 'redelivery-multiplier': 1.5}, 'jms.queue.*': {'expiry-address': 'jms.queue.Late'},
                  'jms.queue.a': {'max-delivery-attempts': 20}, 'jms.queue.b': {'page-size-bytes': 1}}}}}""");
        assertThat(artemis().addressSettings().split(";")).containsExactly("jms.queue.a:max-delivery-attempts=20",
                "jms.queue.*:expiry-address=jms.queue.Late", "jms.queue.#:redelivery-delay=5,redelivery-multiplier=1.5",
                "#:dead-letter-address=jms.queue.DLQ");
        assertThat(Applications.text(findings)).contains("the delay doubles", "group.share.max.delivery.count.limit").doesNotContain("Refused");
    }

    @Test
    void settingsThatMilenaLacksAreRefused() throws IOException {
        subsystem("messaging-activemq", """
                {'server': {'default': {'incoming-interceptors': [{}], 'remote-connector': {'far': {'socket-binding': 'other-host'}},
                  'pooled-connection-factory': {'away': {'entries': ['java:/Away'], 'connectors': ['far'], 'group-id': 'g'}},
                  'address-setting': {'#': {'max-delivery-attempts': -1, 'expiry-delay': 5, 'last-value-queue': true,
                    'dead-letter-address': 'jms.topic.dead'}}}}}""");
        artemis().refuseOtherBrokers(Set.of("other-host"), findings);
        assertThat(findings.refusals()).contains("interceptors", "away has a connector to another broker", "into a group", "any number of delivery",
                "expiry-delay", "last-value-queue", "a topic as its dead-letter-address");
    }

    @Test
    void aRemoteArtemisIsReplacedOnlyIfItIsTheDefault() throws IOException {
        subsystem("messaging-activemq", "{'pooled-connection-factory': {'remote': {'entries': ['java:/Remote']}}}");
        assertThat(plan()).noneMatch(operation -> operation.contains("emote"));
        subsystem("ee", "{'service': {'default-bindings': {'jms-connection-factory': 'java:/Remote'}}}");
        assertThat(plan()).contains("/subsystem=messaging-activemq/pooled-connection-factory=\"remote\":remove")
                .anyMatch(operation -> operation.contains("connection-definitions=\"java:/Remote\":add"));
    }

    @Test
    void aNameThatTheCliWouldInterpretIsRefused() {
        assertThatThrownBy(() -> plan(new Destination("q", "a\"b", true))).isInstanceOf(SwitchException.class).hasMessageContaining("a\"b");
    }

    private Artemis artemis() {
        return new WildFlyPlan(subsystems, Set.of(), List.of(), findings).artemis();
    }

    private List<String> plan(Destination... given) {
        return new WildFlyPlan(subsystems, Set.of(), List.of(given), findings).operations();
    }

    private void subsystem(String name, String model) throws IOException {
        subsystems.put(name, JBossCli.JSON.reader().with(JsonReadFeature.ALLOW_SINGLE_QUOTES).readTree(model));
    }
}
