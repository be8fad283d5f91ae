package org.milena.web.rest.view;

import java.util.Map;
import java.util.Objects;
import org.milena.web.page.QuotaNameMistake;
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
        if (limits.values().stream().anyMatch(Objects::nonNull)) { // A quota that Kafka's tools have set can be removed whatever its name.
            entity.forEach(QuotaChangeInput::checkName);
        }
    }

    private static void checkName(String type, String name) {
        QuotaNameMistake.of(type, name).ifPresent(mistake -> {
            throw new InvalidFieldException("entity." + type, switch (mistake) {
                case PADDED -> "must not begin or end with a space or an invisible character";
                case WILDCARD -> "would match only that literal name. Quotas have no wildcards; null stands for the default";
                case PRINCIPAL -> "must be the user's name without \"User:\"";
            });
        });
    }
}
