package org.milena.web.settings;

import jakarta.faces.event.PhaseId;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.milena.broker.api.operation.Setting;
import org.milena.web.page.InputException;
import org.milena.web.page.ListParameters;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.milena.web.settings.ConfigValues.Unit;
import org.omnifaces.util.Faces;

/**
 * Lists the configs of a topic or broker, and backs the form that changes one config. The request parameter {@code setting} names that config. The
 * user must preview a change before saving it, and the broker validates the change during the preview. The templates in {@code WEB-INF/settings}
 * render the page.
 */
public abstract class SettingsPage {

    /** A section of the list of configs. Its title may be empty. */
    public record ConfigSection(String title, List<Setting> entries) {
    }

    private static final Pattern MARKUP = Pattern.compile("</?(a|b|br|code|div|i|li|p|pre|ul)\\b[^>]*>");

    @Inject
    private ListParameters parameters;

    @Inject
    private Notices notices;

    private String value;
    private String previewedInput;
    private List<Setting> allConfigs;
    private List<ConfigSection> groups;
    private List<String> effect = List.of();
    private List<String> resetEffect = List.of();

    // ---- what differs between topics and brokers

    /** Fetches all configs of the topic or broker, with their current values. */
    protected abstract List<Setting> fetchConfigs();

    /** Throws the error that {@link #alter} would throw for this change, but changes nothing. */
    protected abstract void validate(Setting before, String after);

    /**
     * Changes one config on the broker.
     *
     * @param before the config with its current value
     * @param after  the new value, or null to remove the override
     */
    protected abstract void alter(Setting before, String after);

    /** Returns sentences for the preview that explain the consequences of a change. */
    protected abstract List<String> consequences(Setting before, String after);

    /** Returns sentences for the preview of a reset. They state the value that the config will have, and the consequences. */
    protected abstract List<String> resetConsequences(Setting before);

    /** The URL of the page without the form. */
    public abstract String getAddress();

    /** Whether the current user may change the config. */
    public abstract boolean isChangeable(Setting config);

    /** Whether the config has an override that can be removed. */
    public abstract boolean isResettable(Setting config);

    /**
     * Returns the form's input as one string. If the string differs from the previewed one, {@link #save} shows a new preview and saves nothing.
     */
    protected String formInput() {
        return value;
    }

    /** Whether the list shows the config. By default, every config is shown. */
    protected boolean isListed(Setting config) {
        return true;
    }

    /** The names of the configs that are listed first. */
    protected List<String> commonConfigNames() {
        return List.of();
    }

    // ---- the list

    /** Fetches the configs again. */
    public void load() {
        allConfigs = List.of(); // if the read fails, the page still renders the error
        allConfigs = fetchConfigs();
    }

    protected final List<Setting> allConfigs() {
        if (allConfigs == null) {
            load();
        }
        return allConfigs;
    }

    /** The configs that match the search: the common ones, then the overridden ones, then the rest. */
    public List<ConfigSection> getGroups() {
        if (groups == null) {
            groups = sections(found(allConfigs().stream().filter(this::isListed).toList(), parameters.getSearch()));
        }
        return groups;
    }

    /**
     * Returns the configs that have every word of the search in their name, value or description. A name may also be written as an environment
     * variable. Matches by name come first.
     */
    List<Setting> found(List<Setting> configs, String search) {
        List<String> words = List.of(search.toLowerCase(Locale.ROOT).split("[\\s=]+"));
        Predicate<Setting> byName = config -> words.stream().allMatch(word -> isInName(config, word));
        return configs.stream().filter(config -> words.stream().allMatch(word -> isInName(config, word) || isInText(config, word)))
                .sorted(Comparator.comparing((Setting config) -> !isChanged(config)).thenComparing(config -> !byName.test(config))
                        .thenComparing(config -> !isResettable(config)).thenComparing(Setting::name)).toList();
    }

    private static boolean isInName(Setting config, String word) {
        return config.name().contains(word) || config.name().contains(word.replaceFirst("^kafka_", "").replace('_', '.'));
    }

    private boolean isInText(Setting config, String word) {
        String value = config.secret() || config.value() == null ? "" : config.value();
        return (value + "\n" + description(config)).toLowerCase(Locale.ROOT).contains(word);
    }

    /** A page without common configs separates the changed ones from the defaults. An empty section is omitted. */
    List<ConfigSection> sections(List<Setting> found) {
        if (!commonConfigNames().isEmpty()) {
            return grouped(found, commonConfigNames());
        }
        return Stream.of(section("changed", found.stream().filter(this::isChanged).toList()),
                        section("defaults", found.stream().filter(config -> !isChanged(config)).toList()))
                .filter(section -> !section.entries().isEmpty()).toList();
    }

    private static ConfigSection section(String title, List<Setting> entries) {
        return new ConfigSection(Texts.of("Settings", title, entries.size()), entries);
    }

    /** Splits the configs into a section of the common ones and a section of the others. An empty section is omitted. */
    static List<ConfigSection> grouped(List<Setting> found, List<String> common) {
        List<Setting> first = found.stream().filter(config -> common.contains(config.name()))
                .sorted(Comparator.comparing(config -> common.indexOf(config.name()))).toList();
        List<Setting> others = found.stream().filter(config -> !common.contains(config.name())).toList();
        if (first.isEmpty()) {
            return others.isEmpty() ? List.of() : List.of(new ConfigSection("", others));
        }
        ConfigSection top = new ConfigSection(Texts.of("Settings", "common"), first);
        return others.isEmpty() ? List.of(top) : List.of(top, new ConfigSection(Texts.of("Settings", "others"), others));
    }

    /** Whether the value is set anywhere, as opposed to the built-in default. */
    public boolean isChanged(Setting config) {
        return !config.source().equals("DEFAULT_CONFIG");
    }

    /** Returns display text that says where the value of the config comes from. */
    public String source(Setting config) {
        return Texts.of("Settings", "source." + config.source());
    }

    /** A duration or size in readable units and in parentheses; empty for other values. */
    public String inWords(Setting config) {
        String words = ConfigValues.inWords(config.name(), config.value());
        return words.isEmpty() ? "" : "(" + words + ")";
    }

    public String description(Setting config) {
        return stripHtml(config.documentation());
    }

    /** Some of Kafka's descriptions contain HTML. */
    static String stripHtml(String documentation) {
        return documentation == null ? "" : MARKUP.matcher(documentation).replaceAll("");
    }

    // ---- the form

    /** The name of the config to change. It is read from the request, because Faces decides which buttons exist before it sets bean properties. */
    public String getSetting() {
        return Faces.getRequestParameter("setting");
    }

    /** The config that is being changed; null if it does not exist or the user cannot change it. */
    public Setting getCurrent() {
        String name = getSetting();
        return allConfigs().stream().filter(config -> config.name().equals(name) && isChangeable(config)).findFirst().orElse(null);
    }

    private Setting requireCurrent() {
        Setting current = getCurrent();
        if (current == null) {
            throw new InputException(Texts.of("Settings", "none", getSetting()));
        }
        return current;
    }

    /** Examples of a duration or size; empty for other configs. */
    public String getHint() {
        Unit unit = Unit.of(getSetting());
        return unit == Unit.NONE ? "" : Texts.of("Settings", unit == Unit.MILLISECONDS ? "help.ms" : unit.isTime() ? "help.time" : "help.size");
    }

    /** Validates the entered value, and describes the change in {@link #getEffect}. Changes no config. */
    public void preview() {
        Setting before = requireCurrent();
        String after = ConfigValues.parse(before.name(), before.type(), value);
        validate(before, after);
        List<String> sentences = new ArrayList<>();
        sentences.add(before.secret() || before.value() == null
                ? Texts.of("Settings", "effect.first", before.name(), describe(before, after))
                : Texts.of("Settings", "effect.change", before.name(), describe(before, before.value()), describe(before, after)));
        sentences.addAll(consequences(before, after));
        effect = sentences;
        previewedInput = formInput();
    }

    /** Applies the previewed change and redirects to the list. If the input has changed since the preview, shows a new preview instead. */
    public void save() {
        if (!formInput().equals(previewedInput)) {
            preview();
            effect.add(Texts.of("Settings", "effect.again"));
            return;
        }
        Setting before = requireCurrent();
        String after = ConfigValues.parse(before.name(), before.type(), value);
        alter(before, after);
        notices.addAndRedirect(Texts.of("Settings", "saved", before.name(), describe(before, after)), getAddress());
    }

    private static String describe(Setting setting, String value) {
        return setting.secret() ? "••••••" : ConfigValues.describe(setting.name(), value);
    }

    /** A reset has a preview too, because returning to a default, such as a shorter retention, can delete messages. */
    public void previewReset() {
        Setting before = requireCurrent();
        validate(before, null);
        resetEffect = resetConsequences(before);
    }

    /** Removes the override of the config and redirects to the list. */
    public void reset() {
        Setting before = requireCurrent();
        alter(before, null);
        notices.addAndRedirect(Texts.of("Settings", "reset.done", before.name()), getAddress());
    }

    /** The previewed change and its consequences; empty before a preview. */
    public List<String> getEffect() {
        return effect;
    }

    /** The consequences of the previewed reset; empty before that preview. */
    public List<String> getResetEffect() {
        return resetEffect;
    }

    /** Whether the form offers Save instead of Preview. */
    public boolean isPreviewed() {
        return isOffered("change:save", effect);
    }

    /** Whether the form shows the button that confirms the reset, instead of the button that previews the reset. */
    public boolean isResetPreviewed() {
        return isOffered("change:reset-confirm", resetEffect);
    }

    /**
     * Returns whether the button that confirms a preview counts as rendered. In the render phase, this requires that the request has produced a
     * preview. In the earlier phases, the button counts as rendered if the user has pressed it, because Faces would otherwise ignore the press.
     */
    private static boolean isOffered(String button, List<String> preview) {
        return Faces.getCurrentPhaseId() == PhaseId.RENDER_RESPONSE ? !preview.isEmpty() : Faces.getRequestParameter(button) != null;
    }

    /** Returns the value that the user has entered, or the config's current value if the form has not been submitted. */
    public String getValue() {
        return value == null && getCurrent() != null ? getCurrent().value() : value;
    }

    public void setValue(String value) {
        this.value = value == null ? "" : value.strip();
    }

    /** The {@link #formInput} of the last preview. A hidden form field carries it to the request that saves the change. */
    public String getShown() {
        return previewedInput;
    }

    public void setShown(String shown) {
        this.previewedInput = shown;
    }
}
