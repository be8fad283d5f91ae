package org.milena.connect.migration;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A migration's progress, as the REST API reports it.
 *
 * @param error      null unless the state is {@code FAILED}
 * @param schemas    null if they are not migrated
 * @param blockers   why a cut-over would be refused now
 * @param comparison null if it is unknown
 * @param leftBehind what a cut-over would leave in the source, or has left there
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Status(String name, String bootstrapServers, State state, String error, long lag, List<String> connectors, List<Topic> topics,
                     List<Group> groups, Schemas schemas, List<String> blockers, List<String> warnings, Comparison comparison,
                     List<LeftBehind> leftBehind) {

    /** STARTING, COPYING and CAUGHT_UP follow from the connectors, the lag and the comparison. Only the cut-over leads to COMPLETED. */
    public enum State { STARTING, COPYING, CAUGHT_UP, FAILED, COMPLETED }

    /** The lag is in offsets. It is 0 exactly if every committed record was copied, and -1 if it was not measured. */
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

    /** The state of the comparison. EQUAL covers what has been copied, which is everything when the lag is 0. */
    public enum Verdict { RUNNING, EQUAL, DIFFERENT, FAILED }

    /**
     * The comparison of the source's records with their copies.
     *
     * @param removedFromSource the copies whose originals were deleted or compacted before they were compared
     */
    public record Comparison(Verdict state, long equalRecords, long remainingOffsets, long removedFromSource) {
    }

    /** The status without the figures that need the source. */
    static Status brief(Plan plan, State state, String error) {
        long lag = state == State.COMPLETED ? 0 : -1;
        return new Status(plan.name(), plan.bootstrapServers(), state, error, lag, plan.connectors(),
                plan.topics().stream().map(topic -> new Topic(topic, 0, lag)).toList(), List.of(), null, error == null ? List.of() : List.of(error),
                plan.warnings(), plan.report().comparison(), plan.report().leftBehind());
    }

    Status withLag(Progress progress) {
        return new Status(name, bootstrapServers, state, error, progress.lag(), connectors, progress.topics(), groups, schemas, blockers, warnings,
                comparison, leftBehind);
    }
}
