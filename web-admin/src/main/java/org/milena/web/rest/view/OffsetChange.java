package org.milena.web.rest.view;

import org.milena.broker.api.operation.GroupOperations.PlannedOffset;
import org.milena.broker.api.operation.GroupOperations.Remark;

/**
 * The old and the new committed offset of a group in one partition.
 *
 * @param before null if the group had no committed offset
 * @param after  null if no offset can be set, in which case {@code remark} gives the reason
 * @param remark why the new offset differs from the requested target; {@code none} if it does not
 */
public record OffsetChange(String topic, int partition, Long before, Long after, Remark remark) {

    public static OffsetChange of(PlannedOffset planned) {
        return new OffsetChange(planned.topic(), planned.partition(), ViewNumbers.orNull(planned.before()), ViewNumbers.orNull(planned.after()),
                planned.remark());
    }
}
