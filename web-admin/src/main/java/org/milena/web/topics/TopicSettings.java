package org.milena.web.topics;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.Setting;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Texts;
import org.milena.web.settings.ConfigValues;
import org.milena.web.settings.SettingsPage;

/** The page that shows and alters the configs of a topic. */
@Named
@RequestScoped
public class TopicSettings extends SettingsPage {

    private static final List<String> COMMON = List.of("cleanup.policy", "retention.ms", "retention.bytes", "segment.bytes", "max.message.bytes",
            "min.insync.replicas", "compression.type");

    @EJB
    private TopicOperations topics;

    @EJB
    private RecordOperations records;

    @Inject
    private CurrentUser me;

    private boolean mayAlter;

    @Override
    protected List<Setting> fetchConfigs() {
        List<Setting> configs = Await.result(topics.settings(me.caller(), getTopic()));
        mayAlter = Await.result(topics.authorizedOperations(me.caller(), getTopic())).contains("ALTER_CONFIGS");
        return configs;
    }

    @Override
    protected List<String> commonConfigNames() {
        return COMMON;
    }

    @Override
    protected void validate(Setting before, String after) {
        Await.result(topics.validateSettings(me.caller(), getTopic(), Collections.singletonMap(before.name(), after)));
    }

    @Override
    protected void alter(Setting before, String after) {
        Await.result(topics.alterSettings(me.caller(), getTopic(), Collections.singletonMap(before.name(), after)));
    }

    @Override
    protected List<String> consequences(Setting before, String after) {
        return new ConfigEffects(topics, records, me.caller(), Instant.now()).of(getTopic(), allConfigs(), before.name(), after);
    }

    @Override
    protected List<String> resetConsequences(Setting before) {
        String after = Await.result(topics.defaults(me.caller())).configs().get(before.name());
        return Stream.concat(Stream.of(Texts.of("Settings", "reset.effect", ConfigValues.describe(before.name(), after))),
                consequences(before, after).stream()).toList();
    }

    @Override
    public String getAddress() {
        return CurrentUrl.of("topic-settings", "name", getTopic());
    }

    @Override
    public boolean isChangeable(Setting config) {
        return mayAlter;
    }

    @Override
    public boolean isResettable(Setting config) {
        return ConfigEffects.isOverride(config);
    }

    public String getTopic() {
        return TopicParameter.name();
    }
}
