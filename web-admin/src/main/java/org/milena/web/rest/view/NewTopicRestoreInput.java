package org.milena.web.rest.view;

import org.milena.web.rest.json.InvalidFieldException;

/**
 * A request to restore a topic from a recovery point.
 *
 * @param topic its name in the point
 * @param name  of the topic to create; null to keep the name
 */
public record NewTopicRestoreInput(String point, String topic, String name) {

    public NewTopicRestoreInput {
        if (point == null) {
            throw new InvalidFieldException("point", "is missing");
        }
        if (topic == null) {
            throw new InvalidFieldException("topic", "is missing");
        }
        name = name == null ? topic : name;
    }
}
