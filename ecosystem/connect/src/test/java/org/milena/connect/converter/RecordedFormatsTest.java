package org.milena.connect.converter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/**
 * The converters write the schemas and payloads that other code wrote for the same {@link GeneratedRecord}s. A recording maps each seed to the
 * checksum of both, and its first line names the code that wrote them.
 */
class RecordedFormatsTest {

    @Test
    void milenasNamesWriteWhatTheReleaseWroteWhateverKeysTheyIgnore() throws Exception {
        assertMatches("/release/converter-avro-0.3.properties", AvroConverter::new);
        assertMatches("/release/converter-json-0.3.properties", JsonSchemaConverter::new);
        assertMatches("/release/converter-protobuf-0.4.properties", ProtobufConverter::new);
    }

    @Test
    void confluentsNameWritesWhatConfluentWrote() throws Exception {
        assertMatches("/confluent-avro.properties", ConfluentNames.AvroStandIn::new);
    }

    private void assertMatches(String recording, Supplier<RegistryConverter> converters) throws Exception {
        Properties checksums = new Properties();
        try (InputStream in = getClass().getResourceAsStream(recording)) {
            checksums.load(in);
        }
        assertThat(checksums).isNotEmpty();
        for (String seed : checksums.stringPropertyNames()) {
            GeneratedRecord generated = new GeneratedRecord(Integer.parseInt(seed));
            generated.config.put("schema.registry.url", "http://127.0.0.1/never-contacted");
            RegistryConverter converter = converters.get();
            converter.configure(generated.config, false);
            ByteArrayOutputStream payload = new ByteArrayOutputStream();
            converter.encoder(generated.schema, null).encode(generated.value, payload);
            String text = converter.schemaText(generated.schema);

            assertThat(checksum(text, payload.toByteArray())).as("seed %s of %s: %s", seed, recording, text).isEqualTo(checksums.get(seed));
        }
    }

    static String checksum(String text, byte[] payload) {
        CRC32 checksum = new CRC32();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        checksum.update(payload);
        return Long.toHexString(checksum.getValue());
    }
}
