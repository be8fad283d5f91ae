package org.milena.web.rest.view;

import java.time.Instant;
import java.util.List;
import org.milena.broker.api.operation.GroupOperations.GroupDescription;
import org.milena.broker.api.operation.GroupOperations.Member;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.broker.api.operation.LagHistory;
import org.milena.web.groups.LagSummary;
import org.milena.web.groups.LagTrend.Direction;

/**
 * One consumer group with its members, committed offsets and lag.
 *
 * @param type       the group protocol: {@code classic} or {@code consumer}
 * @param state      Kafka's name, e.g. {@code Stable}
 * @param lag        the sum over the partitions whose lag is known
 * @param lagMs      the age of the oldest unread record; null if it is unknown
 * @param catchUpMs  the estimated time until the lag is zero; null unless it is shrinking
 * @param lagHistory up to 30 minutes, oldest first
 * @param lagComplete false if more than {@code lag} may be unread
 * @param uncommitted the records in the assigned partitions without a committed offset
 */
public record GroupView(String name, String type, String state, String assignor, long lag, Long lagMs, Direction trend, Long catchUpMs,
                        List<GroupMember> members, List<GroupOffset> offsets, List<LagSample> lagHistory, boolean lagComplete, long uncommitted) {

    /**
     * A member of the group.
     *
     * @param instance its {@code group.instance.id}; null if it has none
     * @param assigned its partitions, as topic-partition
     */
    public record GroupMember(String id, String instance, String client, String host, List<String> assigned) {

        static GroupMember of(Member member) {
            return new GroupMember(member.id(), member.instance(), member.client(), member.host(), member.assigned());
        }
    }

    /**
     * The committed offset and the lag in one partition. Unknown values are null.
     *
     * @param lagMs     the age of the oldest unread record; 0 if there is none
     * @param held      whether an open transaction keeps {@code read_committed} consumers from the next record
     * @param stalledMs how long the committed offset has been {@linkplain LagHistory.Stall stalled}; null if it is not
     */
    public record GroupOffset(String topic, int partition, long offset, Long endOffset, Long lag, Long lagMs, boolean held, Long stalledMs) {

        static GroupOffset of(Progress progress, LagHistory history) {
            return new GroupOffset(progress.topic(), progress.partition(), progress.offset(), ViewNumbers.orNull(progress.end()),
                    ViewNumbers.orNull(progress.lag()), progress.age() == null ? null : (Long) progress.age().toMillis(), progress.held(),
                    history.stalls().stream().filter(stall -> stall.matches(progress)).findFirst().map(stall -> stall.duration().toMillis())
                            .orElse(null));
        }
    }

    /** The group's lag at one time. */
    public record LagSample(Instant time, long lag) {
    }

    public static GroupView of(GroupDescription group, List<Progress> progress, LagHistory history) {
        LagSummary lag = LagSummary.of(progress, history, Instant.now());
        return new GroupView(group.name(), group.type(), group.state(), group.assignor(), lag.records(), ViewNumbers.orNull(lag.ageMs()),
                lag.trend().direction(), ViewNumbers.orNull(lag.trend().catchUpMs()), group.members().stream().map(GroupMember::of).toList(),
                progress.stream().filter(each -> each.offset() >= 0).map(each -> GroupOffset.of(each, history)).toList(),
                history.samples().stream().map(sample -> new LagSample(sample.at(), sample.lag())).toList(), !lag.partial(), lag.uncommitted());
    }
}
