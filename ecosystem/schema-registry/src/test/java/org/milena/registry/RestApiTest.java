package org.milena.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.registry.ApiClient.avro;
import static org.milena.registry.ApiClient.referring;
import static org.milena.registry.ApiClient.schema;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.registry.model.SchemaJson;
import org.milena.testing.Wait;

/** The REST API's behavior and error codes, on a real broker. */
class RestApiTest {

    private static final String OPTIONAL = "{'name':'note','type':'string','default':''}";

    private EmbeddedBroker broker;
    private ApiClient api;

    @BeforeEach
    void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir);
        api = ApiClient.of(broker);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void onlyAWriteCreatesTheTopic() {
        assertThat(api.ok("GET /subjects")).isEqualTo("[]");
        assertThat(api.ok("GET /config")).isEqualTo("{'compatibilityLevel':'BACKWARD'}");
        assertThat(api.ok("GET /mode")).isEqualTo("{'mode':'READWRITE'}");
        api.fails(40403, "GET /schemas/ids/1");
        api.fails(40401, "GET /subjects/a/versions/latest");
        api.fails(42201, "POST /subjects/a/versions", schema("{'type':'nothing'}"));
        api.fails(42205, "POST /takeover");
        assertThat(api.ok("GET /status")).isEqualTo("{'topic':'ABSENT'}");

        api.register("a", avro("A", "x"));

        assertThat(api.ok("GET /status")).isEqualTo("{'topic':'OWNED'}");
    }

    @Test
    void theSameSchemaHasOneIdAndOneVersionHoweverItIsFormatted() {
        assertThat(api.register("a%2Fb+c", schema("'string'"))).isEqualTo(1);
        assertThat(api.register("a%2Fb+c", schema("{ 'type' : 'string' }"))).isEqualTo(1);
        assertThat(api.register("%EC%A3%BC%EB%AC%B8", schema("{'type':'string'}"))).isEqualTo(1);

        assertThat(api.ok("GET /subjects")).isEqualTo("['a/b+c','주문']");
        assertThat(api.ok("GET /subjects?subjectPrefix=a%2F")).isEqualTo("['a/b+c']");
        assertThat(api.ok("GET /subjects?offset=1&limit=5")).isEqualTo("['주문']");
        assertThat(api.ok("GET /subjects/a%2Fb+c/versions")).isEqualTo("[1]");
        assertThat(api.ok("GET /schemas/ids/1?subject=&fetchMaxId=True")).isEqualTo("{'schema':''string'','maxId':1}");
        assertThat(api.ok("GET /schemas/ids/1/schema")).isEqualTo("'string'");
        assertThat(api.ok("GET /schemas/ids/1/versions")).isEqualTo("[{'subject':'a/b+c','version':1},{'subject':'주문','version':1}]");
        assertThat(api.ok("POST /subjects/a%2Fb+c?normalize=False", schema(" {'type': 'string'}")))
                .isEqualTo("{'subject':'a/b+c','version':1,'id':1,'schema':''string''}");
        assertThat(api.ok("GET /schemas?subjectPrefix=a&latestOnly=true")).isEqualTo("[{'subject':'a/b+c','version':1,'id':1,'schema':''string''}]");
        api.fails(40403, "POST /subjects/a%2Fb+c", schema("'int'"));
        api.fails(40402, "GET /subjects/a%2Fb+c/versions/2");
        api.fails(42202, "GET /subjects/a%2Fb+c/versions/0");
    }

    @Test
    void onlyNormalizationIgnoresOrder() {
        ObjectNode first = schema("{'type':'object','title':'T'}").put("schemaType", "JSON");
        ObjectNode reordered = schema("{'title':'T','type':'object'}").put("schemaType", "JSON");
        api.register("s", first);

        api.fails(40403, "POST /subjects/s", reordered);
        assertThat(api.ok("POST /subjects/s?normalize=true", reordered)).contains("'id':1", "'schemaType':'JSON'");
        api.ok("PUT /config", "{'normalize':true}");
        assertThat(api.register("s", reordered)).isEqualTo(1);
        assertThat(api.ok("GET /config")).isEqualTo("{'normalize':true,'compatibilityLevel':'BACKWARD'}");
    }

    @Test
    void protobufIsTheSameSchemaAsTextAndAsDescriptor() {
        api.register("p", schema("syntax = 'proto3'; message M { int32 a = 1; }").put("schemaType", "PROTOBUF"));
        ObjectNode serialized = SchemaJson.parse(api.send("GET /schemas/ids/1?format=serialized", "").body());

        assertThat(serialized.get("schema").asText()).isBase64();
        assertThat(api.register("p", serialized)).isEqualTo(1);
    }

    @Test
    void theLevelDecidesWhichVersionsAreChecked() {
        api.register("s", avro("A", "x"));
        api.register("s", avro("A", "x", OPTIONAL));
        ObjectNode required = avro("A", "x", "{'name':'note','type':'string'}");
        api.fails(40408, "GET /config/s");
        assertThat(api.ok("POST /compatibility/subjects/s/versions", required)).isEqualTo("{'is_compatible':true}");
        assertThat(api.ok("POST /compatibility/subjects/s/versions/1?verbose=true", required)).contains("'is_compatible':false", "'note'");
        assertThat(api.ok("POST /compatibility/subjects/new/versions/latest", required)).isEqualTo("{'is_compatible':true}");

        assertThat(api.ok("PUT /config/s", "{'compatibility':'backward_transitive'}")).isEqualTo("{'compatibility':'BACKWARD_TRANSITIVE'}");
        assertThat(api.fails(409, "POST /subjects/s/versions", required)).contains("Version 1", "'note'");
        api.ok("DELETE /subjects/s/versions/1");
        assertThat(api.register("s", required)).isEqualTo(3);

        assertThat(api.ok("DELETE /config/s")).isEqualTo("{'compatibilityLevel':'BACKWARD_TRANSITIVE'}");
        assertThat(api.ok("GET /config/s?defaultToGlobal=true")).isEqualTo("{'compatibilityLevel':'BACKWARD'}");
        api.fails(42203, "PUT /config", "{'compatibility':'SIDEWAYS'}");
    }

    @Test
    void deletionIsSoftFirstAndNeverFreesAnId() {
        api.register("s", avro("A", "x"));
        api.register("s", avro("A", "x", OPTIONAL));
        api.fails(40407, "DELETE /subjects/s/versions/2?permanent=true");
        api.fails(40405, "DELETE /subjects/s?permanent=true");
        assertThat(api.ok("DELETE /subjects/s/versions/latest")).isEqualTo("2");
        api.fails(40406, "DELETE /subjects/s/versions/2");
        api.fails(40402, "GET /subjects/s/versions/2");
        assertThat(api.ok("GET /subjects/s/versions/2?deleted=true")).contains("'deleted':true");
        assertThat(api.ok("GET /schemas/ids/2")).contains("note");

        assertThat(api.register("s", avro("A", "x", OPTIONAL))).isEqualTo(2);
        assertThat(api.ok("DELETE /subjects/s")).isEqualTo("[1,3]");
        api.fails(40404, "DELETE /subjects/s");
        assertThat(api.ok("GET /subjects")).isEqualTo("[]");
        assertThat(api.ok("GET /subjects?deletedOnly=true")).isEqualTo("['s']");
        assertThat(api.ok("DELETE /subjects/s?permanent=true")).isEqualTo("[1,2,3]");
        api.fails(40403, "GET /schemas/ids/2");
        api.fails(40401, "DELETE /subjects/s");

        assertThat(api.register("s", avro("A", "x"))).isEqualTo(3);
    }

    @Test
    void aReferencedVersionCannotBeDeleted() {
        api.register("address", avro("Address", "zip"));
        ObjectNode customer = avro("Customer", "{'name':'home','type':'Address'}");
        api.fails(42201, "POST /subjects/customer/versions", customer);
        assertThat(api.fails(42201, "POST /subjects/customer/versions", referring(customer.deepCopy(), "Address", "address", 7))).contains("7");
        int id = api.register("customer", referring(customer, "Address", "address", -1));

        assertThat(api.ok("GET /schemas/ids/" + id)).contains("'references':[{'name':'Address','subject':'address','version':1}]");
        assertThat(api.ok("GET /subjects/address/versions/1/referencedby")).isEqualTo("[" + id + "]");
        api.fails(42206, "DELETE /subjects/address/versions/1");
        api.fails(42206, "DELETE /subjects/address");
        api.ok("DELETE /subjects/customer");
        api.ok("DELETE /subjects/address");
        api.fails(42206, "DELETE /subjects/address?permanent=true");
        api.ok("DELETE /subjects/customer?permanent=true");
        api.ok("DELETE /subjects/address?permanent=true");
    }

    @Test
    void importsKeepTheirIdsAndRefuseConflicts() {
        api.register("old", avro("Old", "x"));
        api.fails(42205, "POST /subjects/s/versions", avro("A", "x").put("id", 50));
        api.fails(42205, "PUT /mode", "{'mode':'IMPORT'}");
        api.ok("PUT /mode?force=true", "{'mode':'IMPORT'}");

        assertThat(api.register("s", avro("A", "x").put("id", 50).put("version", 4))).isEqualTo(50);
        assertThat(api.register("s", avro("A", "x").put("id", 50).put("version", 4))).isEqualTo(50);
        assertThat(api.register("s", avro("A", "incompatible").put("id", 40).put("version", 2))).isEqualTo(40);
        assertThat(api.register("t", avro("A", "x").put("id", 50))).isEqualTo(50);
        api.fails(42205, "POST /subjects/u/versions", avro("B", "x").put("id", 50));
        api.fails(42205, "POST /subjects/s/versions", avro("B", "x").put("id", 60).put("version", 4));
        api.fails(42205, "POST /subjects/u/versions", avro("B", "x"));

        api.ok("DELETE /mode");
        assertThat(api.register("s", avro("A", "x", OPTIONAL))).isEqualTo(51);
        assertThat(api.ok("GET /subjects/s/versions")).isEqualTo("[2,4,5]");
    }

    @Test
    void readOnlyModesRefuseChangesButNotKnownSchemas() {
        api.register("s", avro("A", "x"));
        api.fails(40409, "GET /mode/s");
        api.fails(42204, "PUT /mode", "{'mode':'SOMETIMES'}");
        api.ok("PUT /mode", "{'mode':'READONLY'}");

        assertThat(api.register("s", avro("A", "x"))).isEqualTo(1);
        api.fails(42205, "POST /subjects/s/versions", avro("A"));
        api.fails(42205, "DELETE /subjects/s");
        api.fails(42205, "PUT /config/s", "{'compatibility':'NONE'}");
        api.ok("PUT /mode/s", "{'mode':'READWRITE'}");
        assertThat(api.register("s", avro("A"))).isEqualTo(2);
        api.ok("PUT /mode", "{'mode':'READONLY_OVERRIDE'}");
        api.fails(42205, "DELETE /subjects/s");
    }

    @Test
    void unsupportedFeaturesAreRefusedUnlessTheyAreEmpty() {
        api.ok("POST /subjects/s/versions", "{'schema':'\\'int\\'','schemaType':null,'references':[],'metadata':{'tags':{}},'ruleSet':null,'id':-1}");
        api.fails(42210, "POST /subjects/s/versions", "{'schema':'\\'int\\'','ruleSet':{'domainRules':[{'name':'encrypt'}]}}");
        api.fails(42201, "POST /subjects/s/versions", "{'schema':'\\'int\\'','schemaTagsToAdd':[{'tags':['PII']}]}");
        api.fails(42205, "PUT /config/s", "{'aliasForDeks':'t'}");
        api.ok("PUT /config/s", "{'compatibility':'FULL','aliasForDeks':'','alias':null,'defaultRuleSet':{}}");
        assertThat(api.ok("PUT /config/s", "{'compatibility':'FULL','alias':false,'compatibilityGroup':{},'compatibilityPolicy':false,"
                + "'validateRules':'','defaultMetadata':false,'overrideRuleSet':false}")).isEqualTo("{'compatibility':'FULL'}");
        assertThat(api.register("s", schema("'int'").put("guid", "only an import has one"))).isEqualTo(1);
        assertThat(api.ok("GET /subjects/:.:s/versions")).isEqualTo("[1]");
        api.fails(404, "GET /associations/resources/-/orders");
    }

    @Test
    void badRequestsGetAClientError() {
        api.fails(400, "POST /subjects/s/versions", "{'schema':");
        api.fails(400, "POST /subjects/s/versions", "{'a':" + "[".repeat(10_000));
        api.fails(400, "GET /subjects/%FF/versions");
        api.fails(400, "GET /subjects?deleted=perhaps");
        api.fails(405, "PUT /subjects", "{}");
        api.fails(413, "POST /subjects/s/versions", schema(" ".repeat(4_000_000)));
        api.fails(42201, "POST /subjects/s/versions", "{}");
        api.fails(42201, "POST /subjects/s/versions", schema("'int'").put("schemaType", "XML"));
        api.fails(42201, "POST /subjects/s/versions", schema("[".repeat(100_000)));
        api.fails(42208, "POST /subjects/a%0Ab/versions", schema("'int'"));
        api.fails(42209, "POST /subjects/s/versions", schema("{'type':'fixed','name':'F','size':1,'doc':'" + "가".repeat(400_000) + "'}"));
        assertThat(api.registry().status()).isEqualTo(Registry.Status.ABSENT);
    }

    @Test
    void aFullRegistryStillDeletes() {
        ApiClient small = ApiClient.of(new Registry(broker.broker().schemaStorage(), Wait.TIMEOUT, 400));
        small.register("a", avro("A"));

        assertThat(small.fails(42205, "POST /subjects/b/versions", avro("B"))).contains("full");
        small.ok("DELETE /subjects/a");
        small.ok("DELETE /subjects/a?permanent=true");
        assertThat(small.register("b", avro("B"))).isEqualTo(2);
    }
}
