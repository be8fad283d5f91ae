package org.milena.web.messages;

/**
 * The schema with which to produce a key or value: an id, or else a version of a subject.
 *
 * @param id      null to use the subject
 * @param version null for the latest
 */
public record SchemaChoice(Integer id, String subject, Integer version) {

    /**
     * The subject that Kafka serializers use by default.
     *
     * @param part {@code key} or {@code value}
     */
    public static String subjectOf(String topic, String part) {
        return topic + "-" + part;
    }
}
