package org.milena.web.rest.view;

import org.milena.web.rest.json.InvalidFieldException;

/**
 * A request to move a share group's record to another queue.
 *
 * @param target the name of a JMS queue, or a topic
 */
public record RecordMoveInput(String target) {

    public RecordMoveInput {
        if (target == null || target.isEmpty()) {
            throw new InvalidFieldException("target", "is missing");
        }
    }
}
