package org.milena.web.rest.view;

import java.util.Map;
import org.milena.web.rest.json.InvalidFieldException;

/**
 * A change of one entity's limits.
 *
 * @param entity names by entity type; null for the default
 * @param limits by quota key; null removes a limit
 */
public record QuotaChangeInput(Map<String, String> entity, Map<String, String> limits) {

    public QuotaChangeInput {
        if (entity == null || entity.isEmpty()) {
            throw new InvalidFieldException("entity", "must name a user, a client-id, both, or an ip, as in {\"user\":\"ada\"}");
        }
        if (limits == null || limits.isEmpty()) {
            throw new InvalidFieldException("limits", "must set or remove a limit, as in {\"producer_byte_rate\":\"10 MB\"}");
        }
    }
}
