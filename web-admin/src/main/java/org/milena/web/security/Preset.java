package org.milena.web.security;

import static org.milena.broker.api.security.Acl.Operation.ALL;
import static org.milena.broker.api.security.Acl.Operation.CREATE;
import static org.milena.broker.api.security.Acl.Operation.DESCRIBE;
import static org.milena.broker.api.security.Acl.Operation.IDEMPOTENT_WRITE;
import static org.milena.broker.api.security.Acl.Operation.READ;
import static org.milena.broker.api.security.Acl.Operation.WRITE;
import static org.milena.broker.api.security.Acl.ResourceType.CLUSTER;
import static org.milena.broker.api.security.Acl.ResourceType.GROUP;
import static org.milena.broker.api.security.Acl.ResourceType.TOPIC;
import static org.milena.broker.api.security.Acl.ResourceType.TRANSACTIONAL_ID;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.Acl.Operation;
import org.milena.broker.api.security.Acl.PatternType;
import org.milena.broker.api.security.Acl.ResourceType;

/**
 * The ACLs that a common kind of application needs. The producers and the consumer get what {@code kafka-acls} grants with {@code --producer} and
 * {@code --consumer}. A topic, group or transactional id that ends with {@code *} is a prefix.
 */
public enum Preset {

    PRODUCER(List.of(Field.WRITE_TOPICS), List.of()),
    IDEMPOTENT_PRODUCER(List.of(Field.WRITE_TOPICS), List.of()),
    TRANSACTIONAL_PRODUCER(List.of(Field.WRITE_TOPICS, Field.TRANSACTIONAL_ID), List.of()),
    CONSUMER(List.of(Field.READ_TOPICS, Field.GROUP), List.of()),
    STREAMS(List.of(Field.APPLICATION_ID, Field.READ_TOPICS), List.of(Field.WRITE_TOPICS)),
    CONNECTOR(List.of(Field.RESOURCE_MANAGER), List.of(Field.WRITE_TOPICS, Field.READ_TOPICS, Field.GROUP, Field.CLIENT_ID));

    /** The inputs of presets. Topics are separated by commas or spaces, which their names cannot contain. */
    public enum Field {
        READ_TOPICS("readTopics"), WRITE_TOPICS("writeTopics"), GROUP("group"), TRANSACTIONAL_ID("transactionalId"),
        APPLICATION_ID("applicationId"), RESOURCE_MANAGER("resourceManager"), CLIENT_ID("clientId");

        private final String key;

        Field(String key) {
            this.key = key;
        }

        /** The name in forms and in the REST API. */
        public String key() {
            return key;
        }
    }

    private static final String DEAD_LETTER_SUFFIX = ".DLT";

    private final List<Field> required;
    private final List<Field> optional;

    Preset(List<Field> required, List<Field> optional) {
        this.required = required;
        this.optional = optional;
    }

    /** The required ones first. */
    public List<Field> fields() {
        return Stream.concat(required.stream(), optional.stream()).toList();
    }

    public boolean requires(Field field) {
        return required.contains(field);
    }

    /** @throws FieldException if a required field is empty, or one is filled that this preset does not use */
    public List<Acl> acls(String principal, Map<Field, String> values) {
        Grants grants = new Grants(Typed.principal(principal), new ArrayList<>());
        for (Field field : Field.values()) {
            boolean empty = names(field, values).isEmpty();
            boolean needed = requires(field) || this == CONNECTOR && field == Field.GROUP && !names(Field.READ_TOPICS, values).isEmpty();
            if (empty ? needed : !fields().contains(field)) {
                throw new FieldException(field.key, empty ? "invalid.missing" : "invalid.unused", field.key);
            }
        }
        grants.add(TOPIC, names(Field.READ_TOPICS, values), READ, DESCRIBE);
        grants.add(TOPIC, names(Field.WRITE_TOPICS, values), WRITE, DESCRIBE, CREATE);
        grants.add(GROUP, names(Field.GROUP, values), READ);
        grants.add(TRANSACTIONAL_ID, names(Field.TRANSACTIONAL_ID, values), WRITE, DESCRIBE);
        if (this == IDEMPOTENT_PRODUCER) {
            grants.add(CLUSTER, List.of(Acl.CLUSTER_NAME), IDEMPOTENT_WRITE);
        } else if (this == STREAMS) {
            addStreams(grants, exactName(Field.APPLICATION_ID, values));
        } else if (this == CONNECTOR) {
            addConnector(grants, values);
        }
        return grants.acls.stream().distinct().toList();
    }

    /** Kafka Streams names its internal topics and transactional ids after the application id and a hyphen. */
    private static void addStreams(Grants grants, String applicationId) {
        grants.add(GROUP, List.of(applicationId), READ);
        grants.add(TOPIC, List.of(applicationId + "-*"), ALL);
        grants.add(TRANSACTIONAL_ID, List.of(applicationId + "-*"), WRITE, DESCRIBE);
    }

    /** The prefixes end with the connector's separators, so that the resource manager {@code shop} gets no rights of {@code shop2}. */
    private static void addConnector(Grants grants, Map<Field, String> values) {
        String resourceManager = exactName(Field.RESOURCE_MANAGER, values);
        grants.add(TOPIC, deadLetterTopics(names(Field.READ_TOPICS, values)), WRITE, CREATE);
        grants.add(TOPIC, List.of("__transaction_state"), DESCRIBE);
        grants.add(TRANSACTIONAL_ID, List.of(resourceManager, resourceManager + "#*"), WRITE);
        if (!names(Field.CLIENT_ID, values).isEmpty()) {
            grants.add(TRANSACTIONAL_ID, List.of(exactName(Field.CLIENT_ID, values) + "-*"), WRITE);
        }
    }

    private static String exactName(Field field, Map<Field, String> values) {
        String name = Typed.text(field.key, values.get(field));
        if (name.contains(Acl.WILDCARD)) {
            throw new FieldException(field.key, "invalid.exact", field.key);
        }
        return name;
    }

    /** No pattern selects only the dead letter topics of a prefix, and WRITE on the whole prefix would be too much. */
    private static List<String> deadLetterTopics(List<String> topics) {
        return topics.stream().filter(topic -> !topic.endsWith(Acl.WILDCARD)).map(topic -> topic + DEAD_LETTER_SUFFIX).toList();
    }

    private static List<String> names(Field field, Map<Field, String> values) {
        String text = values.get(field);
        if (Typed.isEmpty(text)) {
            return List.of();
        }
        return field == Field.READ_TOPICS || field == Field.WRITE_TOPICS ? Stream.of(text.split("[,\\s]+")).filter(name -> !name.isEmpty()).toList()
                : List.of(Typed.text(field.key, text));
    }

    private record Grants(String principal, List<Acl> acls) {

        void add(ResourceType type, List<String> names, Operation... operations) {
            for (String name : names) {
                boolean prefix = name.length() > 1 && name.endsWith(Acl.WILDCARD);
                for (Operation operation : operations) {
                    acls.add(prefix ? Acl.allow(principal, operation, type, PatternType.PREFIXED, name.substring(0, name.length() - 1))
                            : Acl.allow(principal, operation, type, PatternType.LITERAL, name));
                }
            }
        }
    }
}
