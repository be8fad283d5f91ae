package org.milena.connect.migration;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A migration's progress, as the REST API reports it.
 *
 * @param error    null unless the state is {@code FAILED}
 * @param schemas  null if they are not migrated
 * @param blockers why a cut-over would be refused now
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Status(String name, String bootstrapServers, State state, String error, long lag, List<String> connectors, List<Topic> topics,
                     List<Group> groups, Schemas schemas, List<String> blockers, List<String> warnings) {

    /** STARTING, COPYING and CAUGHT_UP follow from the connectors and the lag. Only the cut-over leads to COMPLETED, which is final. */
    public enum State { STARTING, COPYING, CAUGHT_UP, FAILED, COMPLETED }

    /** The lag is in offsets. It is 0 exactly if every committed record was copied. */
    public record Topic(String name, int partitions, long lag) {
    }

    /**
     * A consumer group, with its state and lag in the source.
     *
     * @param canSwitch whether it would continue in Milena without reading a record again
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Group(String name, String state, long sourceLag, boolean canSwitch, String reason) {
    }

    /** Numbers of subjects. The total is unknown while the topic {@code _schemas} lags. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Schemas(int copied, Integer total, String error) {
    }

    /** The status without the figures that need the source. */
    static Status brief(Plan plan, State state, String error) {
        return new Status(plan.name(), plan.bootstrapServers(), state, error, 0, plan.connectors(),
                plan.topics().stream().map(topic -> new Topic(topic, 0, 0)).toList(), List.of(), null, error == null ? List.of() : List.of(error),
                plan.warnings());
    }
}
