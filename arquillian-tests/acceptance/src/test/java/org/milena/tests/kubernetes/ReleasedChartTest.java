package org.milena.tests.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.testing.release.FrozenList;

/** A values file that was written for a released chart is accepted, has the same effects, and upgrades the objects that the release installed. */
class ReleasedChartTest {

    private static final YAMLMapper YAML = new YAMLMapper();
    /** Shorter values occur in many objects by chance. */
    private static final int UNIQUE_LENGTH = 5;
    /** The number of pods, and the fields of which Kubernetes refuses an update. A disruption budget's selector can change. */
    private static final List<String> FIXED_FIELDS = List.of("/spec/replicas", "/spec/selector", "/spec/serviceName", "/spec/podManagementPolicy",
            "/spec/volumeClaimTemplates", "/spec/clusterIP", "/roleRef");

    private final FrozenList today = new FrozenList();

    @Test
    void valuesKeepTheirDefaultsAndChoices() throws IOException {
        JsonNode schema = Commands.JSON.readTree(Path.of(Commands.CHART, "values.schema.json").toFile());
        leaves(YAML.readTree(Path.of(Commands.CHART, "values.yaml").toFile())).forEach((key, value) -> {
            today.offer(key + " defaults to " + value);
            schema.at(key.replace("/", "/properties/") + "/enum").forEach(choice -> today.offer(key + " can be " + choice));
        });

        today.assertCompatibleWith("chart-values", "0.5");
    }

    /** A switch shows in the objects that exist, and in the values that reach them. */
    @ParameterizedTest
    @ValueSource(strings = "0.5")
    void everyValueReachesTheSameObjects(String release) throws IOException {
        Path file = Path.of("src/test/resources/release/values-" + release + ".yaml");
        Map<String, JsonNode> values = leaves(YAML.readTree(file.toFile()));

        ChartTest.objects(Commands.run("helm", "template", "milena", Commands.CHART, "-n", "kafka", "-f", file.toString()))
                .forEach((name, object) -> describe(name, object, values));

        today.assertCompatibleWith("chart-objects", release);
    }

    private void describe(String name, JsonNode object, Map<String, JsonNode> values) {
        today.offer(name);
        FIXED_FIELDS.stream().filter(field -> !object.at(field).isMissingNode() && !name.startsWith("PodDisruptionBudget/"))
                .forEach(field -> today.offer(name + " " + field + " = " + object.at(field)));
        String rendered = object.toString();
        values.forEach((key, value) -> {
            String text = value.asText().replaceFirst(".*\\{id}", "");
            if (text.length() >= UNIQUE_LENGTH && rendered.contains(text)) {
                today.offer(name + " has the value of " + key);
            }
        });
    }

    /** The scalars and the empty collections, by their path. */
    private static Map<String, JsonNode> leaves(JsonNode root) {
        Map<String, JsonNode> leaves = new TreeMap<>();
        collect("", root, leaves);
        return leaves;
    }

    private static void collect(String path, JsonNode node, Map<String, JsonNode> leaves) {
        if (node.isEmpty()) {
            leaves.put(path, node);
        } else if (node.isArray()) {
            for (int i = 0; i < node.size(); i++) {
                collect(path + "/" + i, node.get(i), leaves);
            }
        } else {
            node.properties().forEach(member -> collect(path + "/" + member.getKey(), member.getValue(), leaves));
        }
    }
}
