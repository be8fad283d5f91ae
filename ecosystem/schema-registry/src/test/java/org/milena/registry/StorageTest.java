package org.milena.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.api.registry.SchemaStorage.TOPIC;
import static org.milena.registry.ApiClient.ADMINISTRATOR;
import static org.milena.registry.ApiClient.avro;
import static org.milena.registry.ApiClient.schema;
import static org.milena.registry.ApiClient.with;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.api.registry.SchemaStorage;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.Feature;
import org.milena.broker.config.SchemaRegistryKeys;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.broker.testing.EmbeddedBroker;

/** The records in {@code _schemas}: their format, those of other registries, compaction, and appends whose outcome is unknown. */
class StorageTest {

    private EmbeddedBroker broker;
    private TopicOperations topics;
    private ApiClient api;

    @BeforeEach
    void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir);
        topics = broker.broker().operations().topics();
        api = ApiClient.of(broker);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void recordsHaveConfluentsFormat() {
        api.register("s", schema("'int'"));
        api.ok("PUT /config", "{'compatibility':'FULL'}");
        api.ok("PUT /mode/t", "{'mode':'READONLY'}");
        api.ok("DELETE /subjects/s");

        assertThat(compacted()).containsExactly(
                Map.entry("{'keytype':'SCHEMA','subject':'s','version':1,'magic':1}",
                        "{'subject':'s','version':1,'id':1,'schema':'\\'int\\'','deleted':false}"),
                Map.entry("{'keytype':'CONFIG','subject':null,'magic':0}", "{'compatibilityLevel':'FULL'}"),
                Map.entry("{'keytype':'MODE','subject':'t','magic':0}", "{'subject':'t','mode':'READONLY'}"),
                Map.entry("{'keytype':'DELETE_SUBJECT','subject':'s','magic':0}", "{'subject':'s','version':1}"));
    }

    @Test
    void aForeignTopicIsServedButNotWrittenUntilItIsTakenOver() {
        Map<String, String> records = new LinkedHashMap<>();
        records.put("{'keytype':'NOOP','magic':0}", null);
        records.put("{'keytype':'SCHEMA','subject':'s','version':1,'magic':0}",
                "{'subject':'s','version':1,'id':7,'schema':'{ \\'type\\': \\'int\\' }','ruleSet':{'domainRules':[{'name':'r'}]}}");
        records.put("{'keytype':'SCHEMA','subject':':.other:s','version':1,'magic':1}", "{'id':7,'schema':'\\'string\\''}");
        records.put("{'keytype':'SCHEMA','subject':'x','version':1,'magic':1}", "{'id':30,'schemaType':'XML','schema':'<a/>'}");
        records.put("not JSON", "neither");
        records.put("{'keytype':'CONFIG','subject':'s','magic':0}", "{'compatibilityLevel':'NONE'}");
        createForeignTopic(records);

        assertThat(api.ok("GET /subjects")).isEqualTo("[':.other:s','s']");
        assertThat(api.ok("GET /schemas/ids/7")).contains("int", "'ruleSet':{'domainRules':[{'name':'r'}]}");
        assertThat(api.register("s", schema("'int'"))).isEqualTo(7);
        assertThat(api.fails(42205, "POST /subjects/s/versions", schema("'string'"))).contains("take it over");
        assertThat(api.ok("GET /status")).contains("FOREIGN");

        assertThat(api.ok("POST /takeover")).isEqualTo("{'topic':'OWNED','contexts':['.','.other'],'ignoredRecords':2}");

        assertThat(api.register("s", schema("'string'"))).isEqualTo(31);
        assertThat(api.ok("GET /schemas/ids/31")).contains("'name':'r'");
        assertThat(api.register(":.other:t", schema("'int'"))).isEqualTo(8);
        api.ok("DELETE /subjects/s/versions/1");
        assertThat(ApiClient.of(broker).ok("GET /subjects/s/versions/1?deleted=true")).contains("'ruleSet'");
    }

    @Test
    void configsOfAnotherRegistryActOnlyAfterConfirmation() {
        String guid = "01234567-89ab-cdef-0123-456789abcdef";
        createForeignTopic(Map.of(
                "{'keytype':'SCHEMA','subject':'s','version':1,'magic':1}", "{'id':1,'guid':'" + guid + "','schema':'\\'int\\''}",
                "{'keytype':'CONFIG','subject':'s','magic':0}", "{'ts':5,'defaultRuleSet':{'domainRules':[{'name':'r','type':'ENCRYPT'}]}}",
                "{'keytype':'CONFIG','subject':'a','magic':0}", "{'alias':'s','aliasForDeks':'k'}",
                "{'keytype':'MODE','subject':':.__GLOBAL:','magic':0}", "{'mode':'READONLY'}"));
        assertThat(api.ok("POST /takeover")).contains("'unconfirmedConfigs':[':.__GLOBAL:','a','s']");
        api.fails(40401, "GET /subjects/a/versions");
        api.ok("PUT /config/s", "{'compatibility':'NONE'}");
        api.ok("DELETE /config/s");
        assertThat(api.register("s", schema("'int'"))).isEqualTo(1);
        assertThat(api.fails(42205, "POST /subjects/s/versions", schema("'long'"))).contains("would miss the rules");
        assertThat(api.fails(42205, "POST /subjects/a/versions", schema("'long'"))).contains("would miss the rules");

        api.ok("DELETE /unconfirmed-configs/:.__GLOBAL:");
        assertThat(api.ok("POST /unconfirmed-configs")).isEqualTo("{'a':{'aliasForDeks':'k'}}");

        assertThat(ApiClient.of(broker).ok("POST /subjects/a/versions", schema("'long'"))).contains("'version':2", "ENCRYPT");
        api.ok("DELETE /subjects/s/versions/1");
        assertThat(ApiClient.of(broker).ok("GET /schemas/guids/" + guid)).contains("int");
    }

    @Test
    void whatAnEarlierReleaseWouldDropWaitsForTheUpgrade() {
        api.ok("PUT /mode/imported", "{'mode':'IMPORT'}");
        ((RegisteredBrokers) broker.broker().topics().features())
                .update(new ClusterView(1, 1, 1, Feature.SCHEMA_CONTEXTS.level() - 1, List.of()), Map.of());

        assertThat(List.of(api.fails(42205, "POST /subjects/:.eu:s/versions", avro("A")),
                api.fails(42205, "POST /subjects/s/versions", with(avro("A"), "metadata", "{'properties':{'a':'b'}}")),
                api.fails(42205, "POST /subjects/imported/versions", avro("A").put("id", 5).put("guid", new UUID(1, 2).toString())),
                api.fails(42205, "PUT /config/s", "{'alias':'t'}"))).allMatch(message -> message.contains("rolling upgrade"));
        api.ok("PUT /config/s", "{'compatibility':'FULL','validateFields':false}");
        assertThat(api.register("s", avro("A"))).isEqualTo(1);
    }

    @Test
    void refuseAmbiguousWaitsUntilNoBrokerIgnoresIt() {
        ((RegisteredBrokers) broker.broker().topics().features())
                .update(new ClusterView(1, 1, 1, Feature.AMBIGUOUS_SCHEMAS.level() - 1, List.of()), Map.of());

        assertThat(api.fails(42205, "PUT /config/s", "{'refuseAmbiguous':true}")).contains("rolling upgrade");
    }

    @Test
    void compactionNeitherRevivesDeletedSchemasNorFreesTheirIds() {
        createForeignTopic(Map.of("{'keytype':'SCHEMA','subject':'s','version':1,'magic':1,'seq':0,'node':3}", "{'id':1,'schema':'\\'int\\''}"));
        api.ok("POST /takeover");
        api.register("kept", avro("Kept"));
        api.register(":.eu:s", avro("Gone"));
        api.ok("DELETE /subjects/:.eu:s");
        api.ok("DELETE /subjects/:.eu:s?permanent=true");
        assertThat(api.register("s", schema("'long'"))).isEqualTo(3);
        api.ok("DELETE /subjects/s");
        api.ok("DELETE /subjects/s?permanent=true");

        Map<String, String> survivors = compacted();
        join(topics.alterSettings(ADMINISTRATOR, TOPIC, Collections.singletonMap(SchemaRegistryKeys.OWNER, null)));
        join(topics.delete(ADMINISTRATOR, TOPIC));
        assertThat(api.ok("GET /subjects")).isEqualTo("[]");
        createForeignTopic(survivors);
        api.ok("POST /takeover");

        assertThat(api.ok("GET /subjects?deleted=true")).isEqualTo("['kept']");
        assertThat(api.register("s", avro("New"))).isEqualTo(4);
        assertThat(api.register(":.eu:s", avro("New"))).isEqualTo(2);
        assertThat(ApiClient.of(broker).ok("GET /subjects/s/versions")).isEqualTo("[1]");
    }

    @Test
    void aChangeWhoseResponseIsLostIsAppliedOnce() {
        SchemaStorage real = broker.broker().schemaStorage();
        AtomicBoolean loseNext = new AtomicBoolean();
        ApiClient unlucky = ApiClient.of((SchemaStorage) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {SchemaStorage.class},
                (proxy, method, arguments) -> {
                    Object result = method.invoke(real, arguments);
                    return !method.getName().equals("append") || !loseNext.getAndSet(false) ? result : ((CompletionStage<?>) result).thenRun(() -> {
                        throw new OperationException(13, "NETWORK_EXCEPTION", true, "The connection was closed");
                    });
                }));
        unlucky.register("s", schema("'int'"));

        loseNext.set(true);
        assertThat(unlucky.register("s", schema("'long'"))).isEqualTo(2);
        assertThat(api.ok("GET /subjects/s/versions")).isEqualTo("[1,2]");
        loseNext.set(true);
        assertThat(unlucky.ok("DELETE /subjects/s/versions/latest")).isEqualTo("2");
        assertThat(api.ok("GET /subjects/s/versions")).isEqualTo("[1]");
    }

    private void createForeignTopic(Map<String, String> records) {
        join(topics.create(ADMINISTRATOR, new NewTopic(TOPIC, 1, 1, Map.of("cleanup.policy", "compact"))));
        records.forEach((key, value) ->
                join(broker.broker().operations().records().send(ADMINISTRATOR, TOPIC, new NewRecord(0, null, bytes(key), bytes(value), List.of()))));
    }

    /** What remains of the topic when compaction has removed all tombstones too. */
    private Map<String, String> compacted() {
        Map<String, String> survivors = new LinkedHashMap<>();
        join(broker.broker().schemaStorage().read(0, 1000)).records().forEach(record -> {
            survivors.remove(text(record.key()));
            if (record.value() != null) {
                survivors.put(text(record.key()), text(record.value()));
            }
        });
        return survivors;
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8).replace('"', '\'');
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
