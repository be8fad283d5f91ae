package org.milena.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.registry.ApiClient.avro;
import static org.milena.registry.ApiClient.schema;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.registry.model.SchemaJson;

/** {@code findTags}, {@code propagateSchemaTags} and {@code format=ignore_extensions}. */
class TagsAndFormatsTest {

    private static final String PII = "'confluent:tags':['PII']";
    private static final String CUSTOMER = "{'type':'record','name':'Customer','namespace':'acme'%s,'fields':[{'name':'email','type':'string'%s},"
            + "{'name':'homes','type':['null',{'type':'array','items':{'type':'record','name':'Address','fields':["
            + "{'name':'street','type':'string'%s}]}}]}%s]}";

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
    void aSchemaWithoutTagsIsUnaffected() {
        assertThat(api.register("s", propagating(avro("A", "x")))).isEqualTo(1);
        assertThat(api.register("s", propagating(avro("A")))).isEqualTo(2);
        assertThat(api.ok("GET /schemas/ids/1?findTags=*")).isEqualTo(api.ok("GET /schemas/ids/1"));
        assertThat(api.ok("GET /subjects?findTags=*")).isEqualTo("['s']");
    }

    @Test
    void avroTagsAreFoundAndPropagated() {
        api.register("s", schema(CUSTOMER.formatted(",'confluent:tags':['OWNED']", "," + PII, ",'confluent:tags':['PII','PLACE']", "")));
        assertThat(api.ok("GET /schemas/ids/1?findTags=PLACE"))
                .endsWith("'schemaTags':[{'schemaEntity':{'entityPath':'acme.Address.street','entityType':'sr_field'},'tags':['PII','PLACE']}]}");
        assertThat(found("/schemas/ids/1?findTags=OWNED&findTags=PLACE")).hasSize(2);

        ObjectNode next = schema(CUSTOMER.formatted("", ",'confluent:tags':['MAIL']", "", ",{'name':'age','type':'int','default':0}"));
        assertThat(api.register("s", propagating(next))).isEqualTo(2);
        assertThat(api.register("s", propagating(next))).as("a producer that restarts").isEqualTo(2);
        assertThat(found("/subjects/s/versions/2?findTags=*")).containsExactly("sr_record acme.Customer [OWNED]",
                "sr_field acme.Customer.email [MAIL, PII]", "sr_field acme.Address.street [PII, PLACE]");
        assertThat(api.register("s", next.put("propagateSchemaTags", false))).isEqualTo(3);
        assertThat(found("/schemas/ids/3?findTags=PII")).isEmpty();
    }

    @Test
    void protobufTagsJoinTheOptionsThatAFieldHas() {
        api.register("s", protobuf("syntax = 'proto3'; package acme; message M { option (confluent.message_meta).tags = 'OWNED';"
                + " string email = 1 [(confluent.field_meta).tags = 'PII']; message N { oneof o { int32 n = 1 [(confluent.field_meta) ="
                + " { tags: ['A', 'B'] }]; } } }"));
        ObjectNode next = propagating(protobuf("syntax = 'proto3'; package acme; message M { string email = 1 [(confluent.field_meta).doc = 'd'];"
                + " map<string, int32> added = 2; message N { oneof o { int32 n = 1; } } }"));
        assertThat(List.of(api.register("s", next), api.register("s", next))).containsExactly(2, 2);
        assertThat(found("/schemas/ids/2?findTags=*")).containsExactly("sr_record M [OWNED]", "sr_field M.email [PII]", "sr_field M.N.n [A, B]");
        assertThat(api.ok("GET /schemas/ids/2/schema")).contains("string email = 1 [(confluent.field_meta) = { doc: 'd', tags: ['PII'] }];");
    }

    @Test
    void jsonSchemaTagsAreFoundInEverySubschema() {
        String text = "{'type':'object','properties':{'email':{'type':'string'%1$s},'homes':{'type':'array','items':{'properties':"
                + "{'street':{'type':'string'%1$s}}}},'id':{'oneOf':[{'type':'null'},{'type':'string'%1$s}]}},"
                + "'definitions':{'Card':{'type':'object'%1$s}},'default':{" + PII + "}%2$s}";
        api.register("s", json(text.formatted("," + PII, "")));
        api.register("s", propagating(json(text.formatted("", ",'title':'next'"))));
        assertThat(found("/schemas/ids/2?findTags=PII")).containsExactly("sr_field object.email [PII]",
                "sr_field object.homes.array.object.street [PII]", "sr_record object.id.oneof.1 [PII]", "sr_record definitions.Card.object [PII]");
    }

    @Test
    void aTaggedFieldThatIsRemovedIsLogged() {
        api.register("s", avro("A", "x", "{'name':'secret','type':'int'," + PII + "}"));
        List<String> logged = new ArrayList<>();
        Logger logger = Logger.getLogger(RegistryEditor.class.getName());
        logger.setFilter(record -> logged.add(new SimpleFormatter().formatMessage(record)));
        try {
            assertThat(api.register("s", propagating(avro("A", "x")))).isEqualTo(2);
        } finally {
            logger.setFilter(null);
        }
        assertThat(logged).singleElement().asString().contains("Version 1: The tags of 'A.secret' were not propagated");
    }

    @Test
    void pathsThatWouldFillTheHeapAreRefused() {
        String properties = IntStream.range(0, 1000).mapToObj(i -> "'p" + i + "':{" + PII + "}").collect(Collectors.joining(","));
        api.register("s", json("{'properties':{'" + "n".repeat(10_000) + "':{'properties':{" + properties + "}}}}"));
        assertThat(api.fails(42201, "GET /schemas/ids/1?findTags=*")).contains("Its tags cannot be read");
    }

    @Test
    void ignoreExtensionsRemovesExtensionsAndCustomOptions() {
        api.register("s", protobuf("syntax = 'proto2'; import 'google/protobuf/descriptor.proto'; option java_package = 'p'; option (unknown) = 1;"
                + " message M { optional string a = 1 [deprecated = true, (label) = 'x', (confluent.field_meta).tags = 'PII'];"
                + " extensions 100 to 199; extend M { optional int32 y = 101; } }"
                + " extend M { optional int32 x = 100; } extend google.protobuf.FieldOptions { optional string label = 50000; }"));
        assertThat(api.ok("GET /schemas/ids/1/schema?format=ignore_extensions")).isEqualTo("""
                syntax = 'proto2';

                import 'google/protobuf/descriptor.proto';

                option java_package = 'p';

                message M {
                  optional string a = 1 [deprecated = true, (confluent.field_meta) = { tags: ['PII'] }];
                }
                """);
        assertThat(api.ok("GET /subjects/s/versions/1")).contains("extensions 100 to 199", "(label)");
    }

    private List<String> found(String path) {
        return SchemaJson.parse(api.send("GET " + path, "").body()).path("schemaTags").valueStream()
                .map(each -> each.at("/schemaEntity/entityType").asText() + " " + each.at("/schemaEntity/entityPath").asText() + " "
                        + each.path("tags").valueStream().map(tag -> tag.asText()).toList()).toList();
    }

    private static ObjectNode propagating(ObjectNode body) {
        return body.put("propagateSchemaTags", true);
    }

    private static ObjectNode protobuf(String text) {
        return schema(text).put("schemaType", "PROTOBUF");
    }

    private static ObjectNode json(String text) {
        return schema(text).put("schemaType", "JSON");
    }
}
