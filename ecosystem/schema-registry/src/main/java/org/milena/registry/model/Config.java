package org.milena.registry.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.milena.schema.format.CompatibilityLevel;
import org.milena.schema.format.CompatibilityPolicy;

/** The config of a subject or of a context. It is immutable. An absent member is inherited; in an update, a JSON null removes the member. */
public final class Config {

    public static final String LEVEL = "compatibilityLevel";
    public static final String ALIAS = "alias";
    public static final String REFUSE_AMBIGUOUS = "refuseAmbiguous";
    /** The members that release 0.3 applies. It drops all others when it rewrites a config. */
    public static final Set<String> BASIC_MEMBERS = Set.of(LEVEL, "normalize");
    public static final Config EMPTY = new Config(SchemaJson.object());
    public static final Config DEFAULT = ofLevel(CompatibilityLevel.BACKWARD);

    private final ObjectNode members;

    Config(ObjectNode members) {
        this.members = members;
    }

    /** @param level null for an update that removes the level */
    public static Config ofLevel(CompatibilityLevel level) {
        return new Config(SchemaJson.object().put(LEVEL, level == null ? null : level.name()));
    }

    /** Null if it is inherited. */
    public CompatibilityLevel level() {
        return CompatibilityLevel.of(members.path(LEVEL).textValue()).orElse(null);
    }

    public CompatibilityPolicy policy() {
        return CompatibilityPolicy.of(members.path("compatibilityPolicy").asText()).orElse(CompatibilityPolicy.STRICT);
    }

    /** The metadata property in which versions must agree to be compared; null to compare all. */
    public String compatibilityGroup() {
        return members.path("compatibilityGroup").textValue();
    }

    /** The subject that this one stands for, or null. */
    public String alias() {
        return members.path(ALIAS).textValue();
    }

    /** Whether schemas are normalized even if a request does not ask for it. */
    public boolean normalizes() {
        return members.path("normalize").asBoolean(false);
    }

    public boolean validatesFields() {
        return members.path("validateFields").asBoolean(false);
    }

    public boolean validatesNewSchemas() {
        return members.path("validateNewSchemas").asBoolean(true);
    }

    public boolean validatesRules() {
        return members.path("validateRules").asBoolean(true);
    }

    /** Whether files and ids are refused if a correct record and a misread one have the same bytes. */
    public boolean refusesAmbiguous() {
        return members.path(REFUSE_AMBIGUOUS).asBoolean(false);
    }

    public Contract defaults() {
        return Contract.of(members.path("defaultMetadata"), members.path("defaultRuleSet"));
    }

    public Contract overrides() {
        return Contract.of(members.path("overrideMetadata"), members.path("overrideRuleSet"));
    }

    /** Merges a schema's own metadata and rules with the defaults and overrides. */
    public Contract applyTo(Contract own) {
        return defaults().overriddenBy(own).overriddenBy(overrides());
    }

    /** Takes the absent members from another config, and drops those that this update removes. */
    public Config orElse(Config other) {
        ObjectNode merged = SchemaJson.object().setAll(other.members);
        merged.setAll(members);
        return new Config(merged.removeNulls());
    }

    public Config filter(Predicate<String> names) {
        ObjectNode kept = SchemaJson.object();
        names().stream().filter(names).forEach(name -> kept.set(name, members.get(name)));
        return new Config(kept);
    }

    public List<String> names() {
        return members.propertyStream().map(Map.Entry::getKey).toList();
    }

    public boolean isEmpty() {
        return members.isEmpty();
    }

    /** @param levelName a request names the level {@code compatibility}, and everything else {@link #LEVEL} */
    public ObjectNode toJson(String levelName) {
        ObjectNode json = members.deepCopy().removeNulls();
        JsonNode level = json.remove(LEVEL);
        return level == null ? json : json.set(levelName, level);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Config config && members.equals(config.members);
    }

    @Override
    public int hashCode() {
        return members.hashCode();
    }

    /** For the audit log. Metadata and the parameters of rules can hold secrets, so only the names of rules are shown. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(level() == null ? "" : "compatibility=" + level());
        filter(name -> !name.equals(LEVEL)).members.forEachEntry((name, value) -> text.append(' ').append(name).append('=').append(
                name.endsWith("RuleSet") ? RuleSetJson.rules(value).map(rule -> rule.path("name").asText()).toList()
                        : value.isContainerNode() ? "(set)" : value.asText()));
        return text.toString().strip();
    }
}
