package org.milena.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.registry.ApiClient.avro;
import static org.milena.registry.ApiClient.referring;
import static org.milena.registry.ApiClient.schema;
import static org.milena.registry.ApiClient.with;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.registry.model.SchemaJson;
import org.milena.schema.wire.SchemaId;

/** GUIDs, metadata, rules, aliases, contexts and the configs for evolution. The tests share a broker, and each has its own subjects. */
class ConfluentFeaturesTest {

    private static final String OPTIONAL = "{'name':'note','type':'string','default':''}";
    private static final String ENCRYPT = "{'domainRules':[{'name':'hide','type':'ENCRYPT','tags':['PII']}]}";

    private static EmbeddedBroker broker;
    private static ApiClient old;
    private static ApiClient api;

    @BeforeAll
    static void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir);
        old = ApiClient.of(broker);
        api = old.modern();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    /** The expected values are the output of md5sum. */
    @Test
    void aGuidIsTheMd5OfTheContent() {
        String guid = "095d71cf-1255-6b9d-5e33-0ad575b3df5d";
        assertThat(api.ok("POST /subjects/plain/versions", schema("{'type':'string'}"))).contains("'guid':'" + guid, "'version':1");
        assertThat(api.ok("GET /schemas/guids/" + guid)).contains("'subject':'plain'", "string");
        assertThat(old.ok("GET /schemas/guids/" + guid)).isEqualTo("{'schema':''string''}");
        api.fails(40403, "GET /schemas/guids/1-2-3-4-5");

        api.register("full", with(properties(referring(schema("'int'"), "n", "plain", 1), "'b':'2','a':'1'"), "ruleSet", ENCRYPT));
        assertThat(api.guid("full")).isEqualTo("29d1714a-772a-1da8-629f-ee0b2d3beb55");
    }

    @Test
    void theSameTextWithOtherReferencedTypesGetsAnotherGuid() {
        for (String context : List.of("g1", "g2")) {
            api.register(":." + context + ":part", avro("Part", context));
            api.register(":." + context + ":whole", referring(avro("Whole", "{'name':'p','type':'Part'}"), "Part", "part", 1));
        }
        String guid = api.guid(":.g2:whole");

        assertThat(guid).isNotEqualTo(api.guid(":.g1:whole"));
        assertThat(ApiClient.of(broker).ok("GET /schemas/guids/" + guid)).contains("'subject':':.g2:part'");
        assertThat(api.ok("GET /schemas/guids/" + guid + "/ids")).isEqualTo("[{'context':'.g2','id':2}]");
        assertThat(api.ok("POST /subjects/:.g2:whole", SchemaJson.parse(api.send("GET /schemas/guids/" + guid, "").body()))).contains(guid);
        api.fails(42206, "DELETE /subjects/:.g2:part");
    }

    @Test
    void rulesAreInheritedUntilTheyAreRemovedExplicitly() {
        int plain = api.register("people", avro("P", "x"));
        int ruled = api.register("people", with(SchemaJson.object(), "ruleSet", ENCRYPT));

        assertThat(api.register("people", avro("P", "x"))).isEqualTo(ruled).isNotEqualTo(plain);
        assertThat(api.ok("POST /subjects/people", avro("P", "x"))).contains("'version':1");
        assertThat(old.ok("POST /subjects/people/versions", with(avro("P", "x", OPTIONAL), "ruleSet", "{}")))
                .contains("'version':3", "ENCRYPT", "WRITEREAD").doesNotContain("guid");
        ObjectNode removal = with(avro("P"), "ruleSet", "{'domainRules':[]}");
        assertThat(api.ok("POST /compatibility/subjects/people/versions", removal)).contains("'is_compatible':true", "'warnings'", "'hide'");
        assertThat(api.ok("POST /subjects/people/versions", removal)).doesNotContain("ruleSet");
        assertThat(api.ok("GET /schemas?subjectPrefix=people&ruleType=ENCRYPT")).contains("'version':2").doesNotContain("'version':4");
        api.fails(42210, "POST /subjects/people/versions", with(avro("P"), "ruleSet", ENCRYPT.replace("domainRules", "domain_rules")));
    }

    @Test
    void defaultsAndOverridesAreMergedIntoNewVersions() {
        api.ok("PUT /config/:.merged:", "{'defaultMetadata':{'properties':{'a':'default','b':'default'}},'overrideRuleSet':" + ENCRYPT + "}");
        api.ok("PUT /config/:.merged:s", "{'overrideMetadata':{'properties':{'c':'override'}}}");
        ObjectNode sent = with(properties(avro("M"), "'b':'own','c':'own'"), "ruleSet", ENCRYPT.replace("ENCRYPT", "CEL"));

        assertThat(api.ok("POST /subjects/:.merged:s/versions", sent)).contains("{'a':'default','b':'own','c':'override'}", "ENCRYPT")
                .doesNotContain("CEL");
        assertThat(api.register(":.merged:s", sent)).isEqualTo(1);
    }

    @Test
    void metadataSelectsVersionsAndCompatibilityGroups() {
        api.ok("PUT /config/grouped", "{'compatibilityGroup':'major'}");
        api.register("grouped", properties(avro("G", "x"), "'major':'1'"));
        api.fails(409, "POST /subjects/grouped/versions", avro("G", "y"));
        api.fails(42201, "POST /subjects/grouped/versions", properties(avro("G", "y"), "'major':'2','confluent:version':'5'"));
        api.register("grouped", properties(avro("G", "y"), "'major':'2','confluent:version':'2'"));

        assertThat(api.ok("POST /subjects/grouped/versions", avro("G", "y", OPTIONAL))).contains("'confluent:version':'3'");
        assertThat(api.ok("GET /subjects/grouped/metadata?key=major&value=1")).contains("'version':1");
        assertThat(api.ok("GET /subjects/grouped/metadata?key=major&value=2")).contains("'version':3");
        api.fails(40403, "GET /subjects/grouped/metadata?key=major&value=1&key=owner&value=me");
    }

    @Test
    void eachContextHasItsOwnIdsConfigsAndModes() {
        api.ok("POST /contexts/.eu/subjects/pay/versions", avro("Euro"));
        assertThat(api.ok("GET /schemas/ids/1?subject=pay")).contains("Euro", "'subject':':.eu:pay'");
        assertThat(api.registry().isRegistered(SchemaId.of(1), "pay")).isFalse();
        assertThat(api.register(":.us:pay", avro("Dollar"))).isEqualTo(1);

        assertThat(api.fails(42208, "GET /schemas/ids/1?subject=pay")).contains(":.eu:pay", ":.us:pay");
        assertThat(api.registry().find(SchemaId.of(1), "pay")).isEmpty();
        assertThat(api.ok("GET /contexts/us/schemas/ids/1")).contains("Dollar");
        assertThat(api.ok("GET /contexts/.eu/subjects")).isEqualTo("[':.eu:pay']");
        assertThat(api.ok("GET /subjects?subjectPrefix=:*:pay")).isEqualTo("[':.eu:pay',':.us:pay']");
        assertThat(api.ok("GET /subjects?subjectPrefix=:.:")).doesNotContain("pay");
        assertThat(api.ok("GET /contexts?contextPrefix=.eu")).isEqualTo("['.eu']");
        api.ok("PUT /contexts/.eu/config", "{'compatibility':'NONE'}");
        api.ok("PUT /mode/:.us:", "{'mode':'READONLY'}");
        assertThat(api.register(":.eu:pay", avro("Other"))).isEqualTo(2);
        api.fails(42205, "DELETE /subjects/:.us:pay");
        for (String name : List.of(":.eu:", ":.eu", ":.:", ":.__GLOBAL:s", ":*:s", ":.eu::.us:s")) {
            api.fails(42208, "POST /subjects/" + name + "/versions", avro("A"));
        }
    }

    private static void importAs(int id, String subject, ObjectNode body) {
        api.ok("PUT /mode/" + subject + "?force=true", "{'mode':'IMPORT'}");
        api.register(subject, body.put("id", id));
    }

    @Test
    void anIdThatARecordNameSubjectHasTooIsRefusedUntilAnAliasDecides() {
        int sent = api.register("shop.Sent", avro("Sent"));
        int paid = api.register("shop.Paid", avro("Paid"));
        importAs(paid, ":.linked:payments-value", avro("Refunded"));
        String request = "GET /schemas/ids/" + paid + "?subject=payments-value";

        assertThat(api.fails(42208, request)).contains("shop.Paid", ":.linked:payments-value", "alias");
        assertThat(api.ok("GET /schemas/ids/" + sent + "?subject=payments-value")).contains("Sent");
        assertThat(api.ok(request.replace("/schemas", "/contexts/:.:/schemas"))).contains("Paid");
        assertThat(api.ok(request.replace("/schemas", "/contexts/.linked/schemas"))).contains("Refunded");
        api.ok("PUT /config/payments-value", "{'alias':'shop.Sent'}");
        assertThat(api.ok(request)).contains("Paid");
        api.ok("PUT /config/payments-value", "{'alias':':.linked:payments-value'}");
        assertThat(api.ok(request)).contains("Refunded");

        int hidden = api.register("moved-value", avro("Hidden"));
        importAs(hidden, ":.linked:shop.Other", avro("Other"));
        api.ok("PUT /config/moved-value", "{'alias':':.linked:payments-value'}");
        assertThat(api.ok("GET /schemas/ids/" + hidden + "?subject=moved-value")).as("a version that the alias hides").contains("Hidden");
    }

    @Test
    void anotherContextsSubjectIsUsedIfNoRecordOfTheTopicCanMeanTheDefaultContext() {
        int part = api.register("boxes-part", avro("Label"));
        int whole = api.register("parcels-value", ApiClient.referring(schema("['Label']"), "Label", "boxes-part", 1));
        int equal = api.register("shop.Same", avro("Same"));
        int other = api.register("scratch", avro("Draft"));
        Map.of(part, "First", whole, "Second", equal, "Same", other, "Third").forEach((id, type) -> {
            importAs(id, ":.mirror:boxes-value", avro(type));
            assertThat(api.ok("GET /schemas/ids/" + id + "?subject=boxes-value")).contains(type);
        });
    }

    @Test
    void subjectsThatAreNamedAfterATypeOrTheTopicMakeAnIdAmbiguous() {
        Map.of("shop.Item-v2", avro("shop.Item"), "crates", avro("Custom"),
                "Order line", schema("{'title': 'Order line'}").put("schemaType", "JSON"),
                "shop.Box.Lid", schema("package shop; message Box { message Lid {} }").put("schemaType", "PROTOBUF")).forEach((subject, body) -> {
                    int id = api.register(subject.replace(" ", "%20"), body);
                    importAs(id, ":.twin:crates-value", avro("Twin" + id));
                    assertThat(api.fails(42208, "GET /schemas/ids/" + id + "?subject=crates-value")).contains(subject);
                });
    }

    @Test
    void anIdOfTheTopicsRecordTypeInAnotherContextIsNotReadAsTheDefaultContexts() {
        int foreign = api.register("unrelated-value", avro("Unrelated"));
        int own = api.register("trips-Ended", avro("Ended"));
        importAs(foreign, ":.fleet:trips-Begun", avro("Begun"));
        importAs(own, ":.fleet:trips-Paused", avro("Paused"));

        assertThat(api.fails(42208, "GET /schemas/ids/" + foreign + "?subject=trips-value")).contains("unrelated-value", ":.fleet:trips-Begun");
        assertThat(api.ok("GET /schemas/ids/" + own + "?subject=trips-value")).contains("Ended");
        assertThat(api.ok("GET /schemas/ids/" + foreign + "?subject=copies-value")).contains("Unrelated");
        api.ok("PUT /config/trips-value", "{'alias':':.fleet:trips-Paused'}");
        assertThat(api.ok("GET /schemas/ids/" + foreign + "?subject=trips-value")).contains("Begun");
    }

    @Test
    void refuseAmbiguousRefusesAnIdThatAnyOtherContextHasForAnotherSchema() {
        int own = api.register("fares-value", avro("Fare"));
        int foreign = api.register("tolls-value", avro("Toll"));
        int single = api.register("fees-value", avro("Fee"));
        importAs(own, ":.west:shop.Opened", avro("shop.Opened"));
        importAs(foreign, ":.west:shop.Closed", avro("shop.Closed"));
        String request = "GET /schemas/ids/" + foreign + "?subject=fares-value";
        assertThat(api.ok(request)).as("as in release 0.4").contains("Toll");

        api.ok("PUT /config/fares-value", "{'refuseAmbiguous':true}");
        assertThat(api.fails(42208, request)).contains("tolls-value", ":.west:shop.Closed", "alias");
        assertThat(api.registry().find(SchemaId.of(foreign), "fares-value")).isEmpty();
        assertThat(api.ok("GET /schemas/ids/" + own + "?subject=fares-value")).contains("Fare");
        assertThat(api.ok("GET /schemas/ids/" + single + "?subject=fares-value")).contains("Fee");
        assertThat(api.ok(request.replace("/schemas", "/contexts/.west/schemas"))).contains("Closed");
        api.ok("PUT /config/fares-value", "{'alias':':.west:shop.Opened'}");
        assertThat(api.ok(request)).contains("Closed");
    }

    @Test
    void anAliasStandsForItsTargetButDeletesNothing() {
        api.ok("PUT /config/nickname", "{'alias':':.far:real'}");
        api.register("nickname", avro("Real"));

        assertThat(api.ok("GET /subjects/nickname/versions/1")).contains("'subject':':.far:real'");
        assertThat(api.ok("GET /schemas/ids/1?subject=nickname")).contains("Real");
        assertThat(api.registry().isRegistered(SchemaId.of(1), "nickname")).isTrue();
        assertThat(api.ok("GET /schemas?subjectPrefix=nick&aliases=true")).contains("'aliases':['nickname']");
        api.fails(42205, "DELETE /subjects/nickname");
        api.fails(42205, "PUT /config/chained", "{'alias':'nickname'}");
        api.ok("PUT /config/nickname", "{'alias':''}");
        api.fails(40401, "GET /subjects/nickname/versions");
    }

    @Test
    void anImportIsStoredExactly() {
        String guid = "01234567-89ab-cdef-0123-456789abcdef";
        api.ok("PUT /config/:.moved:", "{'normalize':true,'defaultMetadata':{'properties':{'a':'b'}}}");
        api.ok("PUT /mode/:.moved:", "{'mode':'IMPORT'}");
        ObjectNode first = with(schema("{ 'type': 'long' }"), "ruleSet", ENCRYPT).put("id", 7).put("version", 1).put("guid", guid);
        api.register(":.moved:s", first);
        api.register(":.moved:s", first);

        assertThat(ApiClient.of(broker).ok("GET /schemas/guids/" + guid)).isEqualTo("{'ruleSet':" + ENCRYPT + ",'schema':'{ 'type': 'long' }'}");
        assertThat(api.ok("POST /subjects/:.moved:s/versions", schema("'long'").put("id", 8))).doesNotContain("ruleSet", "metadata");
        api.fails(42205, "POST /subjects/:.moved:t/versions", schema("'long'").put("id", 7));
        api.fails(42205, "POST /subjects/:.moved:t/versions", schema("'float'").put("id", 9).put("guid", guid));
    }

    @Test
    void validationFollowsTheConfig() {
        assertThat(api.fails(42201, "POST /subjects/legacy/versions", avro("shop-db.Row", "a"))).contains("validateNewSchemas");
        api.ok("PUT /config/legacy", "{'validateNewSchemas':false,'validateFields':true,'validateRules':false}");
        api.register("legacy", properties(avro("shop-db.Row", "a"), "'confluent:reserved':'x, note'"));
        api.register("legacy", with(avro("shop-db.Row"), "ruleSet", "{'domainRules':[{'name':'untyped'}]}"));

        assertThat(api.fails(409, "POST /subjects/legacy/versions", avro("shop-db.Row", OPTIONAL))).contains("'note' has a reserved name");
        assertThat(api.fails(409, "POST /subjects/legacy/versions", properties(avro("shop-db.Row"), ""))).contains("'x' was removed");
    }

    @Test
    void theLenientPolicyAcceptsANewPropertyOfAnOpenObject() {
        api.register("open", schema("{'type':'object','properties':{'a':{'type':'string'}}}").put("schemaType", "JSON"));
        ObjectNode wider = schema("{'type':'object','properties':{'a':{'type':'string'},'b':{'type':'string'}}}").put("schemaType", "JSON");
        api.fails(409, "POST /subjects/open/versions", wider);
        api.ok("PUT /config/open", "{'compatibilityPolicy':'lenient'}");
        assertThat(api.ok("POST /subjects/open/versions", wider)).contains("'version':2");
    }

    @Test
    void theCheckWarnsOfAChangedScaleAndOfTwoVersionsOfAType() {
        String price = "{'name':'price','type':{'type':'bytes','logicalType':'decimal','precision':9,'scale':2}}";
        api.register("money", avro("Money", price));
        assertThat(api.ok("POST /compatibility/subjects/money/versions?verbose=true", avro("Money", price.replace('2', '4'))))
                .contains("'is_compatible':true,'messages':[],'warnings':['Version 1: ", "price");

        api.register("money", avro("Money", price, OPTIONAL));
        ObjectNode union = schema("['Event1','Event2']");
        for (int version = 1; version <= 2; version++) {
            api.register("event" + version, referring(avro("Event" + version, "{'name':'sum','type':'Money'}"), "Money", "money", version));
            referring(union, "Event" + version, "event" + version, 1);
        }
        assertThat(api.ok("POST /compatibility/subjects/events/versions", union)).contains("'is_compatible':true", "several versions of 'Money'");
    }

    @Test
    void reservedFieldsAreFoundInProtobufAndJsonSchema() {
        api.ok("PUT /config/reserved", "{'validateFields':true,'defaultMetadata':{'properties':{'confluent:reserved':'a'}}}");
        api.fails(409, "POST /subjects/reserved/versions", schema("syntax = 'proto3'; message M { int32 a = 1; }").put("schemaType", "PROTOBUF"));
        api.fails(409, "POST /subjects/reserved/versions", schema("{'properties':{'$b':{}}}").put("schemaType", "JSON"));
    }

    private static ObjectNode properties(ObjectNode body, String members) {
        return with(body, "metadata", "{'properties':{" + members + "}}");
    }
}
