package org.milena.web.topics;

import static org.milena.web.topics.ConfigEffects.POLICY;
import static org.milena.web.topics.ConfigEffects.SIZE;
import static org.milena.web.topics.ConfigEffects.TIME;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.milena.broker.api.operation.JmsOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.api.operation.TopicOperations.TopicDefaults;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Amounts;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.milena.web.settings.ConfigValues;
import org.milena.web.settings.ConfigWarnings;
import org.omnifaces.util.Faces;

/**
 * The form that creates a topic. If the request parameter {@code like} names an existing topic, the form is prefilled with that topic's partition
 * count, replication factor and config overrides. An empty field sets nothing, so the broker's default applies.
 */
@Named
@RequestScoped
public class NewTopicForm {

    private static final List<String> POLICIES = List.of("delete", "compact", "compact,delete");
    private static final List<String> JMS_KINDS = List.of("queue", "topic");
    private static final String RETENTION_GROUPS = "milena.retention.groups";

    @EJB
    private TopicOperations topics;

    @EJB
    private JmsOperations jms;
    @Inject
    private CurrentUser me;

    @Inject
    private Notices notices;

    private TopicDefaults defaults;
    private String jmsKind = "";
    private String name = "";
    private String partitions = "";
    private String replicationFactor = "";
    private String policy = "";
    private String time = "";
    private String size = "";
    private boolean tiered;
    private String localTime = "";
    private String localSize = "";
    private String others = "";

    public void load() {
        if (!me.isOperator()) {
            throw new InputException(Texts.of("Topics", "create.denied"));
        }
        getDefaults();
        setJmsKind(Faces.getRequestParameter("jms"));
        if (!getLike().isEmpty()) {
            TopicOverview source = Await.result(topics.summary(me.caller(), getLike()));
            partitions = String.valueOf(source.partitions());
            replicationFactor = String.valueOf(source.replicationFactor());
            Map<String, String> overrides = new TreeMap<>();
            Await.result(topics.settings(me.caller(), getLike())).stream().filter(ConfigEffects::isOverride)
                    .forEach(config -> overrides.put(config.name(), config.value()));
            fill(overrides);
        }
    }

    /**
     * Fills the form fields from a topic's config overrides, so that {@link #configs} returns the same overrides. An override that no dedicated
     * field can express goes into the free-text field {@link #others}.
     */
    void fill(Map<String, String> overrides) {
        Map<String, String> remaining = new TreeMap<>(overrides);
        if (POLICIES.contains(remaining.getOrDefault(POLICY, ""))) {
            policy = remaining.remove(POLICY);
        }
        if (JMS_KINDS.contains(remaining.getOrDefault(JmsOperations.DESTINATION_CONFIG, ""))) {
            jmsKind = remaining.remove(JmsOperations.DESTINATION_CONFIG);
            remaining.remove(RETENTION_GROUPS); // the groups of the original would hold the messages of the clone forever
        }
        time = takeRetention(remaining, TIME);
        size = takeRetention(remaining, SIZE);
        tiered = remaining.remove(TieredEffects.ENABLE, "true");
        if (tiered) { // otherwise the form may lack these fields
            localTime = takeRetention(remaining, TieredEffects.LOCAL_TIME);
            localSize = takeRetention(remaining, TieredEffects.LOCAL_SIZE);
        }
        others = remaining.entrySet().stream().map(config -> config.getKey() + "=" + config.getValue()).collect(Collectors.joining("\n"));
    }

    /** Removes a retention config from the map and returns it as text for its field. A missing or unparsable value gives "" and is not removed. */
    private static String takeRetention(Map<String, String> configs, String name) {
        if (!configs.getOrDefault(name, "").matches("-1|\\d{1,18}")) {
            return "";
        }
        long value = Long.parseLong(configs.remove(name));
        return value < 0 ? ConfigValues.inWords(name, "-1")
                : name.endsWith(TIME) ? Amounts.formatExactDuration(value) : Amounts.formatExactSize(value);
    }

    public void create() {
        String topic = jmsKind.isEmpty() ? Amounts.normalized(name) : name.strip();
        if (topic.isEmpty()) {
            throw new InputException(Texts.of("Topics", "name.missing"));
        }
        Map<String, String> configs = configs();
        int partitionCount = countOrDefault("partitions", partitions, Integer.MAX_VALUE);
        int replicas = countOrDefault("replication", replicationFactor, Short.MAX_VALUE);
        List<String> messages = warnings(configs, replicas, getDefaults());
        String created = create(new NewTopic(topic, partitionCount, replicas, configs));
        messages.add(0, Texts.of("Topics", configs.isEmpty() ? "created" : "created.with", topic, describe(configs)));
        String page = CurrentUrl.of(jmsKind.equals("queue") ? "queue" : "topic", "name", created);
        notices.addAndRedirect(String.join(" ", messages), isVisible(created) ? page : CurrentUrl.of("topics"));
    }

    /** A broker that is slow or cut off from the metadata database may not know the new topic yet. */
    private boolean isVisible(String topic) {
        return Await.result(topics.describe(me.caller(), topic).handle((found, error) -> error == null));
    }

    /** Returns the name of the Kafka topic. */
    private String create(NewTopic topic) {
        if (!jmsKind.isEmpty()) {
            return Await.result(jms.create(me.caller(), jmsKind.equals("queue"), topic)).topic();
        }
        Await.result(topics.create(me.caller(), topic));
        return topic.name();
    }

    /**
     * Returns the warnings about the new topic's configs, for display after the topic has been created.
     *
     * @param replicas the replication factor, or -1 for the default
     */
    static List<String> warnings(Map<String, String> configs, int replicas, TopicDefaults defaults) {
        List<String> warnings = new ArrayList<>();
        boolean deletes = configs.getOrDefault(POLICY, defaults.configs().get(POLICY)).contains("delete");
        if (!deletes && (configs.containsKey(TIME) || configs.containsKey(SIZE))) {
            warnings.add(Texts.of("Topics", "effect.ignored"));
        }
        if (!TieredEffects.isSet(configs, TieredEffects.ENABLE)
                && (configs.containsKey(TieredEffects.LOCAL_TIME) || configs.containsKey(TieredEffects.LOCAL_SIZE))) {
            warnings.add(Texts.of("Tiered", "effect.local.ignored"));
        }
        Map<String, String> checked = new TreeMap<>(configs);
        checked.putIfAbsent(ConfigWarnings.MIN_ISR, defaults.configs().get(ConfigWarnings.MIN_ISR));
        int factor = replicas < 0 ? defaults.replicationFactor() : replicas;
        checked.forEach((config, value) -> warnings.addAll(ConfigWarnings.ofTopic(config, value, factor)));
        return warnings;
    }

    /** @throws InputException if a value is invalid, or if a field and the other configs contradict each other */
    Map<String, String> configs() {
        Map<String, String> configs = ConfigLines.parse(others);
        if (!policy.isEmpty()) {
            ConfigLines.add(configs, POLICY, policy);
        }
        addRetention(configs, TIME, time);
        addRetention(configs, SIZE, size);
        if (tiered) {
            ConfigLines.add(configs, TieredEffects.ENABLE, "true");
        }
        addRetention(configs, TieredEffects.LOCAL_TIME, localTime);
        addRetention(configs, TieredEffects.LOCAL_SIZE, localSize);
        return configs;
    }

    private static void addRetention(Map<String, String> configs, String name, String input) {
        if (!Amounts.normalized(input).isEmpty()) {
            ConfigLines.add(configs, name, retention(name, input));
        }
    }

    /**
     * Parses the input for a total or local retention limit into a config value. This form has no preview, so it is stricter than the
     * config page: {@code 7} is rejected instead of being read as 7 ms.
     */
    static String retention(String name, String input) {
        if (Amounts.normalized(input).equals("-1") || Amounts.isUnlimited(input)) {
            return "-1";
        }
        try {
            return String.valueOf(name.endsWith(TIME) ? Amounts.parseDurationMs(input) : Amounts.parseBytes(input));
        } catch (InputException e) {
            throw new InputException(name + ": " + e.getMessage());
        }
    }

    static String describe(Map<String, String> configs) {
        return configs.entrySet().stream().map(config -> ConfigValues.assignment(config.getKey(), config.getValue()))
                .collect(Collectors.joining("; "));
    }

    /** Parses a positive number. Empty input results in -1, which selects the broker's default. */
    private static int countOrDefault(String label, String input, int max) {
        String text = Amounts.normalized(input);
        return text.isEmpty() || text.equals("-1") ? -1 : Amounts.parseCount(Texts.of("Topics", label), input, 1, max);
    }

    public TopicDefaults getDefaults() {
        if (defaults == null) {
            defaults = Await.result(topics.defaults(me.caller()));
        }
        return defaults;
    }

    /** The broker's default of a config, in readable units. */
    public String defaultOf(String config) {
        String value = getDefaults().configs().get(config);
        String words = ConfigValues.inWords(config, value);
        return words.isEmpty() ? ConfigValues.describe(config, value) : words;
    }

    /** Returns the name of the topic to clone, or "". */
    public String getLike() {
        return Objects.requireNonNullElse(Faces.getRequestParameter("like"), "");
    }

    /** Returns {@code queue} or {@code topic} if the name is that of a JMS destination, otherwise "". */
    public String getJmsKind() {
        return jmsKind;
    }

    public void setJmsKind(String jmsKind) {
        this.jmsKind = jmsKind != null && JMS_KINDS.contains(jmsKind) ? jmsKind : "";
    }

    public String getName() {
        return name;
    }

    public void setName(String name) {
        this.name = name;
    }

    public String getPartitions() {
        return partitions;
    }

    public void setPartitions(String partitions) {
        this.partitions = partitions;
    }

    public String getReplicationFactor() {
        return replicationFactor;
    }

    public void setReplicationFactor(String replicationFactor) {
        this.replicationFactor = replicationFactor;
    }

    public String getPolicy() {
        return policy;
    }

    public void setPolicy(String policy) {
        this.policy = Objects.requireNonNullElse(policy, "");
    }

    /** Returns {@code retention.ms} as the user entered it. */
    public String getTime() {
        return time;
    }

    public void setTime(String time) {
        this.time = time;
    }

    /** Returns {@code retention.bytes} as the user entered it. */
    public String getSize() {
        return size;
    }

    public void setSize(String size) {
        this.size = size;
    }

    public boolean isTiered() {
        return tiered;
    }

    public void setTiered(boolean tiered) {
        this.tiered = tiered;
    }

    /** Returns {@code local.retention.ms} as the user entered it. */
    public String getLocalTime() {
        return localTime;
    }

    public void setLocalTime(String localTime) {
        this.localTime = localTime;
    }

    /** Returns {@code local.retention.bytes} as the user entered it. */
    public String getLocalSize() {
        return localSize;
    }

    public void setLocalSize(String localSize) {
        this.localSize = localSize;
    }

    /** Returns the configs that have no dedicated field, as {@code name=value} lines. */
    public String getOthers() {
        return others;
    }

    public void setOthers(String others) {
        this.others = others;
    }
}
