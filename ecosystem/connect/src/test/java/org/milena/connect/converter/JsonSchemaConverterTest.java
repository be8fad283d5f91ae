package org.milena.connect.converter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.Test;
import org.milena.service.RegistryClient;

/** The JSON Schema converter, with its own schemas and with those of applications. */
class JsonSchemaConverterTest extends ConverterContract {

    @Override
    Converter newConverter() {
        return new JsonSchemaConverter();
    }

    private static byte[] json(int id, String text) {
        return framed(id, text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void itReadsAnApplicationsSchemaAndKeepsUntypedPartsAsJson() {
        registry.register("address", "JSON", "{'type':'object','properties':{'city':{'type':'string'}}}");
        int id = registry.register(topic + "-value", "JSON", """
                {'type':'object','required':['id'],'definitions':{'ids':{'type':'array','items':{'type':'integer'}}},'properties':{
                 'id':{'type':'integer'}, 'state':{'enum':['NEW','PAID'],'default':'NEW'}, 'note':{'type':['string','null']},
                 'ids':{'$ref':'#/definitions/ids'}, 'sizes':{'type':'object','additionalProperties':{'type':'number'}},
                 'either':{'oneOf':[{'type':'integer'},{'type':'string'}]}, 'free':{'type':'object'}, 'parent':{'$ref':'#'},
                 'address':{'$ref':'address.json'}}}""", new RegistryClient.Reference("address.json", "address", 1));

        Struct read = (Struct) converter().toConnectData(topic, json(id, "{'id':1,'ids':[2],'sizes':{'s':1.5},'either':'x','free':{'a':1.10},"
                + "'parent':{'id':0},'address':{'city':'서울'}}")).value();

        read.validate();
        assertThat(read.schema().fields().stream().map(read::get)).containsExactly(1L, "NEW", null, List.of(2L), Map.of("s", 1.5), "\"x\"",
                "{\"a\":1.10}", "{\"id\":0}", new Struct(read.schema().field("address").schema()).put("city", "서울"));
    }

    @Test
    void aValueOfAnotherTypeIsNeverCoerced() {
        int id = registry.register(topic + "-value", "JSON",
                "{'type':'object','required':['n'],'properties':{'n':{'type':'integer','connect.type':'int8'}}}");

        assertUnreadable(json(id, "{'n':'1'}"), "field n: a JSON string is not a valid int8");
        assertUnreadable(json(id, "{'n':1.5}"), "field n: a JSON number is not a valid int8");
        assertUnreadable(json(id, "{'n':128}"), "field n: a number is out of the range of int8");
        assertUnreadable(json(id, "{}"), "field n: a required value is null or missing");
    }

    @Test
    void notANumberIsRefused() {
        assertThatThrownBy(() -> converter().fromConnectData(topic, Schema.FLOAT64_SCHEMA, Double.NaN)).hasMessageContaining("cannot represent NaN");
    }

    @Test
    void anOpenSchemaCanLoseAField() {
        Converter converter = converter("object.additional.properties", "true");
        converter.fromConnectData(topic, null, new Struct(SchemaBuilder.struct().field("a", Schema.OPTIONAL_STRING_SCHEMA).build()));
        converter.fromConnectData(topic, null, new Struct(SchemaBuilder.struct().build()));

        assertThat(registry.client().latest(topic + "-value").orElseThrow().version()).isEqualTo(2);
    }
}
