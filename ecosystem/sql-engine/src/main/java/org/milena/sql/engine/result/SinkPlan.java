package org.milena.sql.engine.result;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.milena.sql.engine.catalog.TableProblem;
import org.milena.sql.engine.delivery.Delivery;

/** A compiled plan as its result sees it: what reaches the sink, and the sink's {@link Delivery}. */
public final class SinkPlan {

    public static final String OPTION = "delivery";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SCAN = "table-source-scan";
    /** The steps that leave each row in its task and in its place. */
    private static final Set<String> DIRECT = Set.of(SCAN, "values", "calc", "correlate", "lookup-join", "mini-batch-assigner", "sink");
    private static final Set<String> FORWARDING = Set.of(SCAN, "calc", "exchange", "changelog-normalize", "drop-update-before", "sink");

    private final JsonNode plan;
    private final JsonNode sink;
    private final List<String> steps;

    SinkPlan(String json) {
        try {
            plan = JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
        sink = plan.findParent("dynamicTableSink");
        steps = plan.required("nodes").valueStream().map(node -> node.required("type").asText().replaceAll("^stream-exec-|_\\d+$", "")).toList();
    }

    /** Reads a sink's option. The result is null for a plan of release 0.3. */
    public static Delivery delivery(String option) {
        try {
            return option == null ? null : JSON.readValue(option, Delivery.class);
        } catch (JsonProcessingException e) {
            throw new TableProblem("The query's plan was written by a newer release of Milena, or is damaged: " + e.getOriginalMessage());
        }
    }

    /** Returns the plan to store. The delivery is added last, because it depends on what Flink has planned. */
    String with(Delivery delivery) {
        ((ObjectNode) sink.requiredAt("/dynamicTableSink/table/resolvedTable/options")).put(OPTION, JSON.valueToTree(delivery).toString());
        return plan.toPrettyString();
    }

    boolean updating() {
        return sink.required("inputChangelogMode").size() > 1;
    }

    /** Returns the positions of the columns that identify a row of an updating query; none if the planner finds none. */
    List<Integer> upsertKey() {
        return sink.path("inputUpsertKey").valueStream().map(JsonNode::asInt).toList();
    }

    /** Returns the {@link #upsertKey} if the query ends with a FULL JOIN, and otherwise nothing. */
    List<Integer> fullJoinKey() {
        JsonNode node = inputOf(sink);
        while (node.required("type").asText().startsWith("stream-exec-calc")) {
            node = inputOf(node);
        }
        return node.at("/joinSpec/joinType").asText().equals("FULL") && updating() ? upsertKey() : List.of();
    }

    private JsonNode inputOf(JsonNode node) {
        JsonNode source = plan.required("edges").valueStream().filter(edge -> edge.get("target").equals(node.get("id"))).findFirst().orElseThrow()
                .get("source");
        return plan.required("nodes").valueStream().filter(each -> each.get("id").equals(source)).findFirst().orElseThrow();
    }

    Delivery.Changes changes() {
        return !updating() ? Delivery.Changes.APPENDED
                : forwards() && !sink.path("requireUpsertMaterialize").asBoolean() ? Delivery.Changes.FORWARDED : Delivery.Changes.COMPUTED;
    }

    /** Whether the query only filters and projects one table. */
    boolean forwards() {
        return FORWARDING.containsAll(steps);
    }

    /** Whether the rows of each source partition reach the sink in their order, from one source. */
    boolean direct() {
        return DIRECT.containsAll(steps);
    }

    /** Whether a row can stand for several records, as that of a group or a join does. */
    boolean combines() {
        return !forwards() && !steps.stream().allMatch(step -> DIRECT.contains(step) || step.equals("union"));
    }

    int scans() {
        return Collections.frequency(steps, SCAN);
    }
}
