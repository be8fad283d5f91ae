package org.milena.web.schemas;

import com.fasterxml.jackson.databind.node.ObjectNode;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.event.PhaseId;
import jakarta.faces.model.SelectItem;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.milena.broker.api.registry.SchemaStorage.Right;
import org.milena.registry.Registry;
import org.milena.registry.RegistryEditor;
import org.milena.registry.RegistryView;
import org.milena.registry.model.Config;
import org.milena.registry.model.Mode;
import org.milena.registry.model.SchemaJson;
import org.milena.registry.model.SubjectNames;
import org.milena.schema.format.CompatibilityLevel;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.registry.RegistryService;
import org.omnifaces.util.Faces;

/** The compatibility level and the mode of a subject or, without one in the URL, of the registry; and the hand-over of a foreign topic. */
@Named
@RequestScoped
public class SchemaConfigForm {

    /** Not the empty string, which Faces would submit as null. */
    private static final String INHERITED = "INHERITED";

    @Inject
    private RegistryService service;
    @Inject
    private CurrentUser me;
    @Inject
    private Notices notices;

    private RegistryView view;
    /** The name of a level or a mode, or {@link #INHERITED} if the subject uses the global one. */
    private String level;
    private String mode;
    private boolean stopped;
    private boolean discarding;

    /** Also runs after a form was submitted, and then keeps what was entered. */
    public void load() {
        RegistryView loaded = service.registry().view(me.caller());
        if (level == null) {
            level = name(isGlobal() ? Optional.of(loaded.config(null).level()) : loaded.ownConfig(subject()).map(Config::level));
        }
        if (mode == null) {
            mode = name(isGlobal() ? Optional.of(loaded.mode(null)) : loaded.ownMode(subject()));
        }
        view = loaded;
    }

    private static String name(Optional<? extends Enum<?>> value) {
        return value.map(Enum::name).orElse(INHERITED);
    }

    public void saveLevel() {
        editor().updateConfig(subject(), Config.ofLevel(level.equals(INHERITED) ? null : CompatibilityLevel.valueOf(level)));
        done("config.saved");
    }

    public void saveMode() {
        if (!mode.equals(INHERITED)) {
            editor().setMode(subject(), Mode.valueOf(mode), false);
        } else if (service.registry().view(me.caller()).ownMode(subject()).isPresent()) {
            editor().deleteMode(subject(), false);
        }
        done("mode.saved");
    }

    public void takeOver() {
        if (!stopped) {
            throw new InputException(SchemaTexts.of("takeover.unconfirmed"));
        }
        editor().takeOver();
        done("takeover.done");
    }

    public void confirmConfigs() {
        editor().reviewConfigs(subject(), true);
        done("unconfirmed.confirmed");
    }

    public void discardConfigs() {
        if (!discarding) {
            throw new InputException(SchemaTexts.of("unconfirmed.unchecked"));
        }
        editor().reviewConfigs(subject(), false);
        done("unconfirmed.discarded");
    }

    /** The unconfirmed members of this subject or, on the global page, of all; empty if there are none, and null before the page is loaded. */
    public String getUnconfirmed() {
        if (view == null) {
            return null;
        }
        ObjectNode configs = SchemaJson.object().setAll(view.unconfirmedConfigs());
        return SchemaTexts.visible(isGlobal() ? configs : configs.retain(subject()));
    }

    /** True before the page is loaded, so that a submitted form is processed. */
    public boolean isReviewOffered() {
        return view == null ? Faces.getCurrentPhaseId() != PhaseId.RENDER_RESPONSE : !getUnconfirmed().isEmpty();
    }

    /** The members in effect that have no form here. */
    public String getOtherMembers() {
        return view == null ? "" : SchemaTexts.visible(view.config(subject()).filter(name -> !name.equals(Config.LEVEL)).toJson(Config.LEVEL));
    }

    public boolean isDiscarding() {
        return discarding;
    }

    public void setDiscarding(boolean discarding) {
        this.discarding = discarding;
    }

    private String context() {
        return SubjectNames.contextOf(subject());
    }

    private boolean mayReadContext() {
        return view != null && view.may(Right.READ, context());
    }

    private RegistryEditor editor() {
        return service.registry().editor(me.caller());
    }

    private void done(String key) {
        notices.addAndRedirect(SchemaTexts.of(key), isGlobal() ? CurrentUrl.of("schema-config")
                : CurrentUrl.of("schema-config", "subject", subject()));
    }

    private String subject() {
        return isGlobal() ? null : SchemaParameters.subject();
    }

    public boolean isGlobal() {
        return SchemaParameters.subject().isEmpty();
    }

    /** Whether the topic is not yet Milena's to write. */
    public boolean isForeign() {
        return service.registry().status() == Registry.Status.FOREIGN;
    }

    /** True before the page is loaded, so that a submitted form reaches the registry, which checks the right. */
    public boolean isMayConfigure() {
        return view == null || !isForeign() && view.may(Right.CONFIGURE, subject());
    }

    public boolean isMayTakeOver() {
        return view == null || view.may(Right.TAKE_OVER, null);
    }

    public List<SelectItem> getLevels() {
        return choices(CompatibilityLevel.values(), mayReadContext() ? view.config(context()).level() : "?");
    }

    public List<SelectItem> getModes() {
        return choices(Mode.values(), mayReadContext() ? view.mode(context()) : "?");
    }

    private List<SelectItem> choices(Enum<?>[] values, Object global) {
        List<SelectItem> items = new ArrayList<>();
        if (!isGlobal()) {
            items.add(new SelectItem(INHERITED, SchemaTexts.of("config.inherited", global)));
        }
        Arrays.stream(values).map(value -> new SelectItem(value.name())).forEach(items::add);
        return items;
    }

    public String getLevel() {
        return level;
    }

    public void setLevel(String level) {
        this.level = level;
    }

    public String getMode() {
        return mode;
    }

    public void setMode(String mode) {
        this.mode = mode;
    }

    public boolean isStopped() {
        return stopped;
    }

    public void setStopped(boolean stopped) {
        this.stopped = stopped;
    }
}
