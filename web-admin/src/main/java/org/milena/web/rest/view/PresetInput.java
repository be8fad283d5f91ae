package org.milena.web.rest.view;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.milena.broker.api.security.Acl;
import org.milena.web.security.Preset;
import org.milena.web.security.Preset.Field;
import org.milena.web.security.Typed;

/** A {@link Preset} with its fields. */
public record PresetInput(String preset, String principal, List<String> readTopics, List<String> writeTopics, String group, String transactionalId,
                          String applicationId, String resourceManager, String clientId) {

    public List<Acl> expand() {
        Map<Field, String> values = new EnumMap<>(Field.class);
        values.put(Field.READ_TOPICS, readTopics == null ? null : String.join(",", readTopics));
        values.put(Field.WRITE_TOPICS, writeTopics == null ? null : String.join(",", writeTopics));
        values.put(Field.GROUP, group);
        values.put(Field.TRANSACTIONAL_ID, transactionalId);
        values.put(Field.APPLICATION_ID, applicationId);
        values.put(Field.RESOURCE_MANAGER, resourceManager);
        values.put(Field.CLIENT_ID, clientId);
        return Typed.keyword("preset", preset, Preset.class).acls(principal, values);
    }
}
