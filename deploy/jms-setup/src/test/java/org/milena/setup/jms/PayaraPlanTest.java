package org.milena.setup.jms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.setup.jms.Applications.text;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The commands for a domain, and the reading of OpenMQ's backlog. */
class PayaraPlanTest {

    private static final String DESTINATIONS = """
               Name     Type    State      Producers        Consumers                      Msgs
                                        Total  Wildcard  Total  Wildcard  Count  Remote  UnAck  InDelay  Avg Size
            idle        Queue  RUNNING  0      -         0      -         7      0       2      3        131.0
            news        Topic  RUNNING  0      0         1      0         1      0       0      0        113.0
            """;

    private final Options options = new Options();
    private final Findings findings = new Findings(false);

    @Test
    void factoriesAndDestinationsKeepTheirJndiNames() {
        options.rar = Path.of("/milena-jms.rar");
        options.bootstrapServers = "a:1";
        assertThat(plan("EMBEDDED", """
                <connector-connection-pool name="p" resource-adapter-name="jmsra" connection-definition-name="jakarta.jms.QueueConnectionFactory"/>
                <connector-resource jndi-name="jms/a.b" pool-name="p"/>
                <admin-object-resource jndi-name="jms/news" res-adapter="jmsra" res-type="jakarta.jms.Topic">
                  <property name="Name" value="news"/></admin-object-resource>""")).containsSubsequence(
                "create-system-properties milena.connector.bootstrap.servers=a\\:1",
                "create-connector-resource --poolname milena-jms/default jms/__defaultConnectionFactory",
                "set resources.connector-resource.jms/a\\.b.pool-name=milena-jms/p", "delete-admin-object jms/news",
                "create-admin-object --raname milena-jms --restype jakarta.jms.Topic --classname org.milena.jms.destination.MilenaTopic "
                        + "--property Name=news jms/news", "set configs.config.server-config.jms-service.type=DISABLED");
        assertThat(findings.isRefused()).isFalse();
    }

    @Test
    void aSecondRunChangesNothingAndTheConnectorKeepsItsBroker() {
        String switched = """
                <application name="milena"/><application name="milena-jms"/><connector-resource jndi-name="jms/__defaultConnectionFactory"/>
                <system-property name="com.sun.enterprise.connectors.inbound.ramid" value="milena-jms"/>
                <admin-object-resource jndi-name="jms/q" res-adapter="milena-jms" res-type="jakarta.jms.Queue">
                  <property name="Name" value="q"/></admin-object-resource>""";
        options.queues.put("jms/q", "q");
        assertThat(plan("DISABLED", switched)).isEmpty();
        assertThat(text(findings)).isEmpty();

        options.bootstrapServers = "other:9092";
        plan("DISABLED", switched);
        assertThat(findings.refusals()).contains("already has a broker");
    }

    @Test
    void theDeadMessageQueueIsCarriedOverOnlyIfItIsBound() {
        options.rar = Path.of("/milena-jms.rar");
        assertThat(planOf("EMBEDDED", "").addressSettings(List.of())).isEmpty();
        PayaraPlan plan = planOf("EMBEDDED", """
                <admin-object-resource jndi-name="jms/dead" res-adapter="jmsra" res-type="jakarta.jms.Queue">
                  <property name="Name" value="mq.sys.dmq"/></admin-object-resource>""");
        plan.setFirst(Map.of("settings", plan.addressSettings(List.of())));
        assertThat(plan.commands().get(0))
                .containsExactly("create-system-properties", "settings=#\\:dead-letter-address\\=mq.sys.dmq,expiry-address\\=mq.sys.dmq");
    }

    @Test
    void onlyTransactionsInDoubtCannotBeAbandoned() {
        String subscriptions = "sub     shop      news      true      1          INACTIVE[0]jms";
        OpenMq.read(DESTINATIONS, subscriptions, "", "1  guest  jmsdirect  0  1  127.0.0.1\n2  guest  jms  0  1  192.0.2.1", findings);
        assertThat(text(findings)).contains("queue idle: 7 unconsumed, of which 3 scheduled", "durable subscription sub shop of news: 1");
        assertThat(findings.refusals()).contains("unconsumed messages", "Remote clients have 1 connections");

        Findings abandoning = new Findings(true);
        OpenMq.read(DESTINATIONS, subscriptions, "12   STARTED   guest   1/0", "", abandoning);
        assertThat(abandoning.isRefused()).isFalse();
        OpenMq.read(DESTINATIONS, subscriptions, "12   PREPARED   guest   1/0", "", abandoning);
        assertThat(abandoning.refusals()).contains("in doubt");
    }

    @Test
    void anUnknownTableIsNotTakenForAnEmptyOne() {
        assertThatThrownBy(() -> OpenMq.read(DESTINATIONS + "orders  Queue  RUNNING  5", "", "", "", findings)).hasMessageContaining("unknown table");
    }

    private List<String> plan(String openMq, String content) {
        return planOf(openMq, content).commands().stream().map(command -> String.join(" ", command)).toList();
    }

    private PayaraPlan planOf(String openMq, String content) {
        String domain = "<domain><config name='server-config'><jms-service type='" + openMq + "'/></config>" + content + "</domain>";
        return new PayaraPlan(Xml.parse("domain.xml", domain.getBytes(UTF_8)), options, findings);
    }
}
