package org.milena.web.rest.view;

import org.milena.web.rest.json.InvalidFieldException;

/** A request to increase the number of partitions of a topic to the given total. */
public record PartitionCountInput(Integer partitions) {

    public PartitionCountInput {
        if (partitions == null || partitions < 1) {
            throw new InvalidFieldException("partitions", "must be the new total number of partitions");
        }
    }
}
