package org.milena.web.quotas;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.milena.broker.api.security.QuotaOperations;
import org.milena.broker.api.security.QuotaOperations.Entity;
import org.milena.broker.api.security.QuotaType;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.QuotaLimits;
import org.milena.web.page.QuotaNameMistake;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/**
 * Sets the limits of an entity. With the parameter {@code edit} the form shows an existing quota, and an empty field removes that limit; otherwise an
 * empty field changes nothing.
 */
@Named
@RequestScoped
public class QuotaForm {

    private static final List<String> ENTITY_TYPES = List.of(Entity.USER, Entity.CLIENT_ID, Entity.IP);

    @EJB
    private QuotaOperations quotas;
    @Inject
    private QuotaPage page;
    @Inject
    private CurrentUser me;
    @Inject
    private Notices notices;

    private final Map<String, String> names = new HashMap<>();
    private final Map<String, String> scopes = new HashMap<>();
    private final Map<String, String> limits = new HashMap<>();
    private QuotaRow edited;

    public void load() {
        if (isEditing()) {
            edited = page.find(getEditId());
            if (!Faces.isPostback()) {
                edited.quota().limits().forEach((type, limit) -> limits.put(type.key(), QuotaLimits.format(type, limit)));
            }
        } else if (!Faces.isPostback()) {
            names.put(Entity.USER, page.getUser());
        }
    }

    public void save() {
        Entity entity = isEditing() ? page.find(getEditId()).quota().entity() : entity();
        Map<QuotaType, Double> set = new EnumMap<>(QuotaType.class);
        Set<QuotaType> remove = EnumSet.noneOf(QuotaType.class);
        for (QuotaType type : QuotaType.values()) {
            String text = entered(limits, type.key());
            if (!text.isEmpty()) {
                set.put(type, limit(entity, type, text));
            } else if (isEditing()) {
                remove.add(type);
            }
        }
        if (set.isEmpty() && remove.isEmpty()) {
            throw new InputException(Texts.of("Quotas", "wrong.no.limit"));
        }
        Await.result(quotas.alter(me.caller(), entity, set, remove));
        notices.addAndRedirect(Texts.of("Quotas", set.isEmpty() ? "removed" : "saved", QuotaRow.describe(entity.names())), CurrentUrl.of("quotas"));
    }

    private static double limit(Entity entity, QuotaType type, String text) {
        if (entity.names().containsKey(Entity.IP) != (type == QuotaType.CONNECTION_CREATION_RATE)) {
            throw new InputException(Texts.of("Quotas", "wrong.ip"));
        }
        if (QuotaLimits.isInBits(type, text)) {
            throw new InputException(Texts.of("Quotas", "wrong.bits", Texts.of("Quotas", type.key()), text));
        }
        return QuotaLimits.parse(type, text).orElseThrow(() -> new InputException(
                Texts.of("Quotas", "wrong.limit", Texts.of("Quotas", type.key()), text, Texts.of("Quotas", type.key() + ".help"))));
    }

    private Entity entity() {
        Map<String, String> entity = new HashMap<>();
        for (String type : ENTITY_TYPES) {
            String name = entered(names, type);
            String scope = entered(scopes, type);
            if (!name.isEmpty() && !scope.isEmpty()) {
                throw new InputException(Texts.of("Quotas", "wrong.both", Texts.of("Quotas", type)));
            }
            QuotaNameMistake.of(type, name).ifPresent(mistake -> {
                throw new InputException(Texts.of("Quotas", switch (mistake) {
                    case PADDED -> "wrong.padded";
                    case WILDCARD -> "wrong.default";
                    case PRINCIPAL -> "wrong.prefix";
                }, name));
            });
            if (!name.isEmpty() || !scope.isEmpty()) {
                entity.put(type, scope.equals("default") ? null : name);
            }
        }
        if (entity.isEmpty()) {
            throw new InputException(Texts.of("Quotas", "wrong.no.entity"));
        }
        return new Entity(entity);
    }

    private static String entered(Map<String, String> fields, String key) {
        return fields.get(key) == null ? "" : fields.get(key).strip();
    }

    public String getEditId() {
        return Faces.getRequestParameter("edit");
    }

    public boolean isEditing() {
        return getEditId() != null && !getEditId().isEmpty();
    }

    /** Null unless an existing quota is edited. */
    public QuotaRow getEdited() {
        return edited;
    }

    public List<String> getEntityTypes() {
        return ENTITY_TYPES;
    }

    public List<String> getKeys() {
        return EnumSet.allOf(QuotaType.class).stream().map(QuotaType::key).toList();
    }

    /** By entity type. */
    public Map<String, String> getNames() {
        return names;
    }

    /** By entity type: "default", "empty", or nothing if the name decides. */
    public Map<String, String> getScopes() {
        return scopes;
    }

    /** By quota key. */
    public Map<String, String> getLimits() {
        return limits;
    }
}
