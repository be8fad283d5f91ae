package org.milena.connector.ra;

/** The properties of an injected sender: those of a connection factory, and its choice of a JSON mapper or of Kafka serializers. */
final class SenderProperties extends MilenaManagedConnectionFactory {

    private static final long serialVersionUID = 1L;

    private final String senderName;
    private final transient ClassLoader application;
    private String jsonMapper;
    private String keySerializer;
    private String valueSerializer;
    private String keySerializerConfig;
    private String valueSerializerConfig;

    /** @param application loads the serializers and Jackson */
    SenderProperties(String senderName, ClassLoader application) {
        this.senderName = senderName;
        this.application = application;
    }

    String senderName() {
        return senderName;
    }

    ClassLoader application() {
        return application;
    }

    public String getJsonMapper() {
        return jsonMapper;
    }

    public void setJsonMapper(String value) {
        jsonMapper = stripped(value);
    }

    public String getKeySerializer() {
        return keySerializer;
    }

    public void setKeySerializer(String value) {
        keySerializer = stripped(value);
    }

    public String getValueSerializer() {
        return valueSerializer;
    }

    public void setValueSerializer(String value) {
        valueSerializer = stripped(value);
    }

    public String getKeySerializerConfig() {
        return keySerializerConfig;
    }

    public void setKeySerializerConfig(String value) {
        keySerializerConfig = stripped(value);
    }

    public String getValueSerializerConfig() {
        return valueSerializerConfig;
    }

    public void setValueSerializerConfig(String value) {
        valueSerializerConfig = stripped(value);
    }

    /** A sender has no pool that it could share with an equal one. */
    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}
