package org.milena.broker.config;

import org.apache.kafka.common.config.ConfigDef.Type;
import org.milena.broker.metadata.SchemaTopic;
import org.milena.common.config.ConfigKey.Scope;
import org.milena.common.config.ConfigKeys;

/** The broker and topic keys of the built-in schema registry. */
public final class SchemaRegistryKeys {

    public static final String ANONYMOUS_ACCESS = "milena.schema.registry.anonymous.access";
    public static final String OWNER = SchemaTopic.OWNER;

    private SchemaRegistryKeys() {
    }

    static void define(ConfigKeys keys) {
        keys.securityKey(ANONYMOUS_ACCESS, Type.STRING, "none").oneOf("none", "read", "write")
                .add("What the built-in schema registry allows without a login: none, read, or write, which includes deleting subjects and changing "
                        + "configs. ACLs apply to such requests as they do to User:ANONYMOUS on the Kafka port.");
    }

    static void defineForTopics(ConfigKeys keys) {
        keys.key(OWNER, Type.STRING, "", Scope.TOPIC).low()
                .add("The id of the cluster whose built-in schema registry writes this topic. It has an effect only on _schemas, which clients then "
                        + "cannot write or delete. The registry sets it; an administrator removes it to release the topic.");
    }
}
