package org.milena.registry.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;
import java.util.Set;
import org.milena.schema.format.CompatibilityLevel;
import org.milena.schema.format.CompatibilityPolicy;

/** Reads and checks the members of a config. Every member that it accepts has an effect. */
public final class ConfigJson {

    private static final Set<String> CHECKS = Set.of("validateFields", "validateNewSchemas", "validateRules", Config.REFUSE_AMBIGUOUS);
    private static final Set<String> NAMES = Set.of(Config.ALIAS, "compatibilityGroup");

    private ConfigJson() {
    }

    /** Reads an update. A member that is null changes nothing, because some clients send all members. */
    public static Config update(ObjectNode body) {
        ObjectNode given = body.deepCopy().removeNulls();
        if (given.has("compatibility")) {
            given.set(Config.LEVEL, given.remove("compatibility"));
        }
        ObjectNode members = SchemaJson.object();
        given.forEachEntry((name, value) -> {
            if (!isPlaceholder(name, value)) {
                read(name, value, members);
            }
        });
        if (members.isEmpty()) {
            throw invalidLevel();
        }
        return new Config(members);
    }

    /** Whether the value is false or empty, but not of the member's type. Clients send such values for members that they do not set. */
    private static boolean isPlaceholder(String name, JsonNode value) {
        if (name.equals(Config.LEVEL) || name.equals("normalize")) {
            return false;
        }
        if (CHECKS.contains(name)) {
            return !SchemaJson.isFilled(value);
        }
        boolean emptyContainer = value.isContainerNode() && !SchemaJson.isFilled(value);
        return value.equals(BooleanNode.FALSE) || (emptyContainer && NAMES.contains(name));
    }

    /** The members of a stored config that are supported and valid. */
    static Config usable(Config stored) {
        ObjectNode members = SchemaJson.object();
        stored.toJson(Config.LEVEL).forEachEntry((name, value) -> {
            try {
                read(name, value, members);
            } catch (RegistryException e) {
                // the member stays unconfirmed, and is reported as such
            }
        });
        return new Config(members.removeNulls());
    }

    private static void read(String name, JsonNode value, ObjectNode members) {
        boolean filled = SchemaJson.isFilled(value);
        switch (name) {
            case Config.LEVEL -> {
                if (filled) {
                    members.put(name, CompatibilityLevel.of(value.asText()).orElseThrow(ConfigJson::invalidLevel).name());
                }
            }
            case "compatibilityPolicy" -> members.put(name, !filled ? null : CompatibilityPolicy.of(value.asText()).orElseThrow(() ->
                    RegistryError.INVALID_COMPATIBILITY_LEVEL.exception("Invalid compatibility policy. Valid values are "
                            + Arrays.toString(CompatibilityPolicy.values()))).name());
            case "normalize", "validateFields", "validateNewSchemas", "validateRules", Config.REFUSE_AMBIGUOUS -> {
                require(value.isBoolean(), name, "true or false");
                members.set(name, value);
            }
            case Config.ALIAS, "compatibilityGroup" -> {
                require(value.isTextual(), name, "a string");
                members.set(name, filled ? value : null);
            }
            case "defaultMetadata", "overrideMetadata" -> {
                MetadataJson.checkShape(value);
                if (filled || MetadataJson.isExplicit(value)) {
                    members.set(name, MetadataJson.canonical(value).isEmpty() ? null : value);
                }
            }
            case "defaultRuleSet", "overrideRuleSet" -> {
                RuleSetJson.checkShape(value);
                if (filled || RuleSetJson.isExplicit(value)) {
                    members.set(name, filled ? value : null);
                }
            }
            default -> {
                if (filled && !value.equals(BooleanNode.FALSE)) {
                    throw RegistryError.NOT_PERMITTED.exception("The config '" + name + "' is not supported");
                }
            }
        }
    }

    private static void require(boolean condition, String name, String expected) {
        if (!condition) {
            throw RegistryError.BAD_REQUEST.exception("The config '" + name + "' must be " + expected);
        }
    }

    private static RegistryException invalidLevel() {
        return RegistryError.INVALID_COMPATIBILITY_LEVEL.exception("Invalid compatibility level. Valid values are "
                + Arrays.toString(CompatibilityLevel.values()));
    }
}
