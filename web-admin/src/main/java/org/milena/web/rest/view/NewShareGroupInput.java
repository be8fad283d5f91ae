package org.milena.web.rest.view;

import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.web.rest.json.InvalidFieldException;

/** A share group to create, and where it starts. */
public record NewShareGroupInput(String name, NewOffsetsInput offsets) {

    public NewShareGroupInput {
        if (name == null || name.isEmpty()) {
            throw new InvalidFieldException("name", "is missing");
        }
        if (offsets == null) {
            throw new InvalidFieldException("offsets", "is missing");
        }
        if (offsets.shiftBy() != null || offsets.members() == Members.REJOIN) {
            throw new InvalidFieldException("offsets", "must not use shiftBy or rejoin: a new group has no offsets and no members");
        }
    }
}
