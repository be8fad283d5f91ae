package org.milena.web.security.page;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclOperations;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.milena.web.security.Preset;
import org.milena.web.security.Typed;
import org.omnifaces.util.Faces;
import org.omnifaces.util.Messages;

/** Previews a preset's ACLs and creates them. Both steps read the same URL, so exactly the previewed ACLs are created. */
@Named
@RequestScoped
public class PresetPage {

    @EJB
    private AclOperations acls;

    @Inject
    private CurrentUser me;

    @Inject
    private Notices notices;

    private Preset preset = Preset.PRODUCER;
    private List<Acl> preview = List.of();

    public void load() {
        Await.result(acls.status(me.caller())); // Refuses users who are not administrators.
        try {
            preset = Typed.keyword("preset", Faces.getRequestParameter("preset"), Preset.PRODUCER);
            if (Faces.getRequestParameter("preview") != null) {
                preview = expand();
            }
        } catch (InputException e) { // The form must stay visible.
            Messages.addGlobalError("{0}", e.getMessage());
        }
    }

    private List<Acl> expand() {
        Map<Preset.Field, String> values = new EnumMap<>(Preset.Field.class);
        preset.fields().forEach(field -> values.put(field, Faces.getRequestParameter(field.key())));
        return preset.acls(Faces.getRequestParameter("principal"), values);
    }

    public void create() {
        if (preview.isEmpty()) {
            return;
        }
        Await.result(acls.create(me.caller(), preview));
        String principal = preview.get(0).principal();
        notices.addAndRedirect(Texts.of("Security", "preset.created", preview.size(), principal), CurrentUrl.of("acls", "q", principal));
    }

    /** The URL of another preset for the same principal. */
    public String link(Preset other) {
        String principal = Faces.getRequestParameter("principal");
        return CurrentUrl.of("acl-presets", "preset", other.name(), "principal", principal == null ? "" : principal);
    }

    public List<Preset> getPresets() {
        return List.of(Preset.values());
    }

    public Preset getPreset() {
        return preset;
    }

    public List<Acl> getPreview() {
        return preview;
    }
}
