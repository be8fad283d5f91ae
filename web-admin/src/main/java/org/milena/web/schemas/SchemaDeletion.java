package org.milena.web.schemas;

import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.event.PhaseId;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.milena.broker.api.registry.SchemaStorage.Right;
import org.milena.registry.RegistryEditor;
import org.milena.registry.RegistryView;
import org.milena.registry.model.Mode;
import org.milena.registry.model.SchemaVersion;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.registry.RegistryService;
import org.omnifaces.util.Faces;

/** Deletes the version in the URL, or the whole subject. A permanent delete is offered only after a soft delete, as in the REST API. */
@Named
@RequestScoped
public class SchemaDeletion {

    private static final int MAX_REFERRERS = 100;

    @Inject
    private RegistryService service;
    @Inject
    private CurrentUser me;
    @Inject
    private Notices notices;

    private Plan plan;
    private String confirmation = "";

    /**
     * What a deletion would do.
     *
     * @param version   null for the whole subject
     * @param versions  how many versions it affects
     * @param permanent whether they are all soft-deleted already
     * @param referrers the versions of other subjects, or other versions of this one, that prevent it
     * @param refusal   why the user cannot delete anything here, or null
     */
    public record Plan(Integer version, int versions, boolean permanent, List<SchemaVersion> referrers, String refusal) {
    }

    public void load() {
        String subject = SchemaParameters.subject();
        Integer number = SchemaParameters.version("version");
        RegistryView view = service.registry().view(me.caller()).withoutAliases();
        List<SchemaVersion> all = number == null ? view.versions(subject, true) : List.of(view.version(subject, number, true));
        List<SchemaVersion> live = all.stream().filter(version -> !version.deleted()).toList();
        List<SchemaVersion> referrers = live.stream().flatMap(version -> view.referencedBy(subject, version.version()).stream())
                .filter(referrer -> number != null || !referrer.subject().equals(subject)).distinct().limit(MAX_REFERRERS).toList();
        String refusal = !view.may(Right.DELETE, subject) ? SchemaTexts.of("delete.forbidden")
                : view.mode(subject) == Mode.IMPORT ? null : SchemaTexts.restriction(service.registry(), view, subject);
        plan = new Plan(number, live.isEmpty() ? all.size() : live.size(), live.isEmpty(), referrers, refusal);
    }

    public void deleteSoftly() {
        delete(false);
    }

    public void deletePermanently() {
        if (!confirmation.strip().equals(SchemaParameters.subject().strip())) {
            throw new InputException(SchemaTexts.of("delete.unconfirmed"));
        }
        delete(true);
    }

    private void delete(boolean permanent) {
        String subject = SchemaParameters.subject();
        Integer number = SchemaParameters.version("version");
        RegistryEditor editor = service.registry().editor(me.caller());
        String kind = permanent ? "permanent" : "soft";
        if (number == null) {
            editor.deleteSubject(subject, permanent);
        } else {
            editor.deleteVersion(subject, number, permanent);
        }
        boolean remains = !permanent || service.registry().view(me.caller()).subjects(true).contains(subject);
        notices.addAndRedirect(number == null ? SchemaTexts.of("deleted.subject." + kind, subject)
                : SchemaTexts.of("deleted.version." + kind, subject, number),
                remains ? CurrentUrl.of("schema", "subject", subject) : CurrentUrl.of("schemas"));
    }

    /** Null until the page is loaded. */
    public Plan getPlan() {
        return plan;
    }

    /** Whether to offer one of the two forms. Both exist before the page is loaded, so that a submitted one is processed. */
    public boolean offers(boolean permanent) {
        return plan == null ? Faces.getCurrentPhaseId() != PhaseId.RENDER_RESPONSE
                : plan.refusal() == null && plan.referrers().isEmpty() && plan.permanent() == permanent;
    }

    public String getConfirmation() {
        return confirmation;
    }

    public void setConfirmation(String confirmation) {
        this.confirmation = confirmation;
    }
}
