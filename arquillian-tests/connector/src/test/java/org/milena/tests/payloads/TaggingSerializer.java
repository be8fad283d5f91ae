package org.milena.tests.payloads;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serializer;

/** Writes an object's text, and adds its config as a header. */
public class TaggingSerializer implements Serializer<Object> {

    private String tag;

    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {
        tag = (String) configs.get("tag");
    }

    @Override
    public byte[] serialize(String topic, Object data) {
        return data.toString().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] serialize(String topic, Headers headers, Object data) {
        headers.add("tag", tag.getBytes(StandardCharsets.UTF_8));
        return serialize(topic, data);
    }
}
