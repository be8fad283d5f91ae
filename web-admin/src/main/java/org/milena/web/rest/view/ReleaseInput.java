package org.milena.web.rest.view;

import java.util.List;
import java.util.Objects;
import org.milena.web.rest.json.InvalidFieldException;

/** A request to release held topics. It names them, so that it releases only what the caller has previewed. */
public record ReleaseInput(List<String> topics) {

    public ReleaseInput {
        if (topics == null || topics.stream().anyMatch(Objects::isNull)) {
            throw new InvalidFieldException("topics", "must be a list of names");
        }
        topics = topics.stream().distinct().toList();
    }
}
