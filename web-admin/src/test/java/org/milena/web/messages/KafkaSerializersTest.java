package org.milena.web.messages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.UUIDSerializer;
import org.junit.jupiter.api.Test;
import org.milena.records.content.Content;
import org.milena.records.content.ContentReader;
import org.milena.records.content.ContentWriter;
import org.milena.records.content.Format;

/** The console reads and writes the same bytes as Kafka's serializers. */
class KafkaSerializersTest {

    @Test
    void formatsMatchTheSerializers() {
        String uuid = "123E4567-E89B-42D3-A456-426614174000";
        assertSame(Format.LONG, "-918273645000", new LongSerializer().serialize("t", -918273645000L));
        assertSame(Format.INTEGER, "918273645", new IntegerSerializer().serialize("t", 918273645));
        assertSame(Format.UUID, uuid, new UUIDSerializer().serialize("t", UUID.fromString(uuid)));
    }

    private static void assertSame(Format format, String typed, byte[] serialized) {
        assertThat(ContentWriter.write(typed, format)).isEqualTo(serialized);
        assertThat(new ContentReader(null).decodeForDisplay(Content.of(serialized), Format.AUTO).text()).isEqualToIgnoringCase(typed);
    }
}
