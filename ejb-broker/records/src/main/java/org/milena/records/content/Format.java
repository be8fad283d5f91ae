package org.milena.records.content;

/** How the bytes of a key, a value or a header are decoded or encoded. */
public enum Format {
    /** Detects the format. It tries a registered schema, JSON, text, then a number or UUID if the length matches, and falls back to hex. */
    AUTO,
    TEXT,
    JSON,
    HEX,
    BASE64,
    /** Eight bytes, big-endian, as Kafka's LongSerializer writes them. */
    LONG,
    /** Four bytes, big-endian, as Kafka's IntegerSerializer writes them. */
    INTEGER,
    /** 36 characters, as Kafka's UUIDSerializer writes them. The binary form of 16 bytes is decoded too. */
    UUID,
    /** Confluent's wire format, which begins with a schema id. */
    SCHEMA;

    /** Whether content decoded in this format is JSON text. */
    public boolean isJson() {
        return this == JSON || this == SCHEMA;
    }
}
