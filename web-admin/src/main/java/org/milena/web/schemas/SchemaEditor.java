package org.milena.web.schemas;

import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.model.SelectItem;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.milena.registry.RegistryView;
import org.milena.registry.model.Compatibility;
import org.milena.registry.model.Contract;
import org.milena.registry.model.RegistryException;
import org.milena.registry.model.Schema;
import org.milena.registry.model.SchemaVersion;
import org.milena.registry.model.SubjectNames;
import org.milena.schema.SchemaType;
import org.milena.schema.format.CompatibilityLevel;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.registry.RegistryService;

/** The form that registers a schema, filled with the latest version of the subject in the URL. It checks compatibility before it saves. */
@Named
@RequestScoped
public class SchemaEditor {

    @Inject
    private RegistryService service;
    @Inject
    private CurrentUser me;
    @Inject
    private Notices notices;

    private String subject = SchemaParameters.subject();
    private SchemaType type = SchemaType.AVRO;
    private String text = "";
    private String references = "";
    private boolean normalize;
    private String restriction;
    private Verdict verdict;

    /**
     * The result of a check.
     *
     * @param existing   the version that already has this schema, or null
     * @param reasons    why the schema is incompatible; empty if it is compatible
     * @param warnings   changes that are accepted, but that some clients misread
     * @param latest     null if the subject has no version yet
     * @param difference from the latest version; null if there is none
     */
    public record Verdict(SchemaVersion existing, CompatibilityLevel level, List<String> reasons, List<String> warnings, SchemaVersion latest,
                          Difference difference) {
    }

    public void load() {
        RegistryView view = service.registry().view(me.caller());
        restriction = SchemaTexts.restriction(service.registry(), view, subject.isEmpty() ? null : subject);
        SchemaVersion latest = subject.isEmpty() ? null : latest(view, subject);
        if (latest != null) {
            type = latest.schema().type();
            text = SchemaTexts.pretty(service.registry(), latest.schema());
            references = ReferenceLines.write(latest.schema().references());
        }
    }

    public void check() {
        String name = name();
        Schema schema = schema();
        RegistryView view = service.registry().view(me.caller());
        restriction = SchemaTexts.restriction(service.registry(), view, view.target(name));
        SchemaVersion existing = orNull(() -> view.lookUp(name, schema, normalize, false));
        Compatibility result = existing != null ? new Compatibility(List.of(), List.of()) : view.check(name, schema);
        SchemaVersion latest = latest(view, name);
        Difference difference = latest == null || existing != null ? null
                : SchemaTexts.difference(service.registry(), latest.schema().withContract(Contract.NONE), schema.inContextOf(latest.subject()));
        verdict = new Verdict(existing, view.config(view.target(name)).level(), result.reasons(), result.warnings(), latest, difference);
    }

    /** Stays on the page with the verdict if the schema is incompatible or already registered. */
    public void save() {
        check();
        if (verdict.existing() == null && verdict.reasons().isEmpty()) {
            List<String> warnings = verdict.warnings();
            verdict = null; // The registry can still refuse it.
            SchemaVersion saved = service.registry().editor(me.caller()).register(name(), schema(), normalize);
            if (!warnings.isEmpty()) {
                notices.add(SchemaTexts.of("verdict.warnings") + " " + String.join(" ", warnings));
            }
            notices.addAndRedirect(SchemaTexts.of("saved", saved.version(), saved.id()), SchemaLinks.of(saved.subject(), saved.version()));
        }
    }

    /** An existing subject keeps its name even if that begins or ends with a space. */
    private String name() {
        if (subject.isBlank()) {
            throw new InputException(SchemaTexts.of("subject.missing"));
        }
        return subject.equals(SchemaParameters.subject()) ? subject : SubjectNames.qualify(SubjectNames.DEFAULT_CONTEXT, subject.strip());
    }

    private Schema schema() {
        return new Schema(type, text.replace("\r\n", "\n"), ReferenceLines.read(references));
    }

    private static SchemaVersion latest(RegistryView view, String subject) {
        return orNull(() -> view.version(subject, RegistryView.LATEST, false));
    }

    private static SchemaVersion orNull(Supplier<SchemaVersion> lookup) {
        try {
            return lookup.get();
        } catch (RegistryException e) {
            if (e.error().status() != 404) {
                throw e;
            }
            return null;
        }
    }

    public List<SelectItem> getTypes() {
        return Arrays.stream(SchemaType.values()).map(each -> new SelectItem(each, each.displayName())).toList();
    }

    /** Why schemas cannot be registered, or null. */
    public String getRestriction() {
        return restriction;
    }

    /** Null until the schema has been checked. */
    public Verdict getVerdict() {
        return verdict;
    }

    public String getSubject() {
        return subject;
    }

    public void setSubject(String subject) {
        this.subject = subject;
    }

    public SchemaType getType() {
        return type;
    }

    public void setType(SchemaType type) {
        this.type = type;
    }

    public String getText() {
        return text;
    }

    public void setText(String text) {
        this.text = text;
    }

    public String getReferences() {
        return references;
    }

    public void setReferences(String references) {
        this.references = references;
    }

    public boolean isNormalize() {
        return normalize;
    }

    public void setNormalize(boolean normalize) {
        this.normalize = normalize;
    }
}
