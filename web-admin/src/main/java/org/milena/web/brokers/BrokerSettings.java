package org.milena.web.brokers;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.milena.broker.api.Configuration;
import org.milena.broker.api.operation.BrokerOperations;
import org.milena.broker.api.operation.BrokerOperations.BrokerAddress;
import org.milena.broker.api.operation.Setting;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Amounts;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;
import org.milena.web.settings.ConfigValues;
import org.milena.web.settings.ConfigWarnings;
import org.milena.web.settings.SettingsPage;
import org.omnifaces.util.Faces;

/**
 * The page that shows and alters the configs of the broker in the request parameter {@code broker}, by default this broker. A change applies either
 * to that broker or to all brokers.
 */
@Named
@RequestScoped
public class BrokerSettings extends SettingsPage {

    /** Matches the names of the broker configs that are the defaults of topic configs. */
    private static final Pattern TOPIC_DEFAULT = Pattern.compile("log\\.(retention\\.(?!check)|roll|segment|cleanup|flush\\.interval|message|index"
            + "|cleaner\\.(min|max|delete)\\.).*|compression\\..*|message\\.max\\.bytes|min\\.insync\\.replicas|unclean\\.leader\\..*"
            + "|max\\.decompressed\\.message\\.bytes|log\\.(local\\.retention|remote\\.copy\\.lag)\\..*");
    /** Matches the names of the configs whose change can make the broker delete messages. */
    private static final Pattern DELETES_MESSAGES = Pattern.compile("log\\.(retention\\.(ms|bytes)|cleanup\\.policy)");
    /** This config has no cluster-wide default, not even on a standalone broker, whose form offers no choice of scope. */
    private static final String CORDONED_LOG_DIRS = "cordoned.log.dirs";
    private static final String JMS_AUTO_CREATE = "milena.jms.auto.create.destinations.enable";

    @EJB
    private BrokerOperations brokers;

    @EJB
    private Configuration configuration;

    @Inject
    private CurrentUser me;

    private int broker;
    private List<Integer> brokerIds = List.of();
    /** The scope that the user chose: true for the displayed broker only, false for all brokers, null if the user has not chosen. */
    private Boolean perBrokerChosen;

    @Override
    protected List<Setting> fetchConfigs() {
        brokerIds = Await.result(brokers.cluster(me.caller())).brokers().stream().map(BrokerAddress::id).sorted().toList();
        String requested = Faces.getRequestParameter("broker");
        broker = requested == null || requested.isEmpty() ? configuration.nodeId()
                : Amounts.parseCount("broker", requested, 0, Integer.MAX_VALUE);
        if (!brokerIds.contains(broker) && Await.result(brokers.replication(me.caller())).offlineBrokers().contains(broker)) {
            throw new InputException(Texts.of("Settings", "offline", broker));
        }
        return Await.result(brokers.settings(me.caller(), broker));
    }

    @Override
    protected boolean isListed(Setting config) {
        return getOnly().equals("changed") ? isChanged(config) : !getOnly().equals("live") || !config.readOnly();
    }

    /** Returns the list filter: {@code changed} for configs that are set, {@code live} for dynamic configs, empty for all configs. */
    public String getOnly() {
        return Objects.requireNonNullElse(Faces.getRequestParameter("only"), "");
    }

    @Override
    public boolean isChangeable(Setting config) {
        return me.isAdministrator() && !config.readOnly();
    }

    @Override
    public boolean isResettable(Setting config) {
        return config.source().startsWith("DYNAMIC");
    }

    private static boolean isPerBroker(Setting config) {
        return config.source().equals("DYNAMIC_BROKER_CONFIG");
    }

    @Override
    protected List<String> consequences(Setting current, String newValue) {
        List<String> effects = effects(current.name(), newValue, isAlone());
        if (!isAlone() && isPerBroker(current)) {
            effects.add(Texts.of("Settings", "effect.hidden", broker, current.value()));
        }
        return effects;
    }

    @Override
    protected List<String> resetConsequences(Setting current) {
        // otherwise() is the value that applies once the override is removed; it is null if there is none or the config is sensitive.
        List<String> effects = effects(current.name(), current.otherwise(), isPerBroker(current));
        effects.add(0, current.otherwise() == null ? Texts.of("Settings", "reset.plain")
                : Texts.of("Settings", "reset.effect", ConfigValues.describe(current.name(), current.otherwise())));
        return effects;
    }

    /** Returns the sentences that the preview shows: which brokers the change affects, its effect on topics, and warnings about the value. */
    private List<String> effects(String name, String value, boolean perBroker) {
        List<String> effects = new ArrayList<>();
        effects.add(Texts.of("Settings", perBroker ? "effect.one" : isSeveral() ? "effect.all" : "effect.now", broker));
        if (isTopicDefault(name)) {
            effects.add(Texts.of("Settings", DELETES_MESSAGES.matcher(name).matches() ? "effect.topics.retention" : "effect.topics"));
        }
        if (name.equals(JMS_AUTO_CREATE) && value != null) {
            effects.add(Texts.of("Jms", Boolean.parseBoolean(value.strip()) ? "effect.auto.create.on" : "effect.auto.create.off"));
        }
        effects.addAll(ConfigWarnings.ofBroker(name, value));
        return effects;
    }

    /** Whether the config is the default of a topic config. */
    static boolean isTopicDefault(String name) {
        return TOPIC_DEFAULT.matcher(name).matches();
    }

    @Override
    protected void validate(Setting current, String newValue) {
        Await.result(brokers.validateSettings(me.caller(), targetBroker(current, newValue), Collections.singletonMap(current.name(), newValue)));
    }

    @Override
    protected void alter(Setting current, String newValue) {
        Await.result(brokers.alterSettings(me.caller(), targetBroker(current, newValue), Collections.singletonMap(current.name(), newValue)));
    }

    /**
     * Returns the id of the broker to alter, or null for the cluster-wide default.
     *
     * @param newValue the new value, or null for a reset, which removes the override at the level where it is set
     * @throws InputException if the user chose all brokers for a config that has no cluster-wide default
     */
    Integer targetBroker(Setting current, String newValue) {
        if (newValue != null && !isAlone() && current.name().equals(CORDONED_LOG_DIRS)) {
            throw new InputException(Texts.of("Settings", "alone.required", current.name(), broker));
        }
        return (newValue == null ? isPerBroker(current) : isAlone()) ? Integer.valueOf(broker) : null;
    }

    /** Includes the scope, so that choosing another scope after the preview leads to a new preview instead of a saved change. */
    @Override
    protected String formInput() {
        return super.formInput() + isAlone();
    }

    /** Returns the URL of this page for the displayed broker, without the form that edits a config. */
    @Override
    public String getAddress() {
        return CurrentUrl.of("broker-settings", "broker", String.valueOf(getBroker()));
    }

    /** Returns the sorted ids of the running brokers. */
    public List<Integer> getBrokerIds() {
        allConfigs(); // calls read() if the page has not been loaded yet
        return brokerIds;
    }

    /** Whether more than one broker is running. */
    public boolean isSeveral() {
        return getBrokerIds().size() > 1;
    }

    /** Returns the id of the broker whose configs are displayed. */
    public int getBroker() {
        allConfigs(); // calls read() if the page has not been loaded yet
        return broker;
    }

    /**
     * Whether the change applies only to the displayed broker, as opposed to all brokers. Until the user chooses a scope, this is true if the config
     * that is being edited already has a per-broker override, or has no cluster-wide default.
     */
    public boolean isAlone() {
        return perBrokerChosen != null ? perBrokerChosen : getCurrent() != null
                && (isPerBroker(getCurrent()) || getCurrent().name().equals(CORDONED_LOG_DIRS));
    }

    public void setAlone(boolean perBroker) {
        this.perBrokerChosen = perBroker;
    }
}
