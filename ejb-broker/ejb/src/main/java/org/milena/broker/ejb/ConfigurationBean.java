package org.milena.broker.ejb;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.Configuration;
import org.milena.broker.api.ExternalRegistrySettings;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.BrokerKeys;
import org.milena.broker.config.DependentKeys;
import org.milena.broker.config.ExternalRegistryKeys;
import org.milena.broker.config.UrlCredentials;
import org.milena.common.config.ConfigProblem;

/** Reads the settings; a wrong one stops the deployment here, before anything was opened. */
@Startup
@Singleton(name = "Configuration")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class ConfigurationBean implements Configuration {

    private static final System.Logger LOG = System.getLogger(ConfigurationBean.class.getName());

    @Inject
    Parts parts;

    private Settings settings;
    private BrokerConfig config;

    @PostConstruct
    void start() {
        ServerPhase.until(System.currentTimeMillis()).ifPresent(BrokerStatus.current()::phaseDone);
        StartPhase.run(parts, "configuration", () -> {
            settings = parts.put(Settings.class, Settings.ofThisServer());
            config = reviewed(settings.brokerConfig());
            UnprefixedSettings bare = UnprefixedSettings.of(settings);
            bare.warning().ifPresent(warning -> LOG.log(Level.WARNING, warning));
            bare.rejectForeignLogDirs(config);
            settings.withoutEffect().ifPresent(notice -> LOG.log(Level.INFO, notice));
            IgnoredVariables.warning(System.getenv(), settings, config)
                .ifPresent(warning -> System.getLogger(ConfigProblem.LOGGER).log(Level.WARNING, warning));
            parts.put(BrokerConfig.class, config);
        }, () -> { });
        LOG.log(Level.INFO, "Broker {0}, data in {1}, logs in {2}, listening on {3}{4}",
            BrokerOpener.needsDatabase(settings) && settings.nodeId().isEmpty() ? "id not assigned yet" : String.valueOf(config.nodeId()),
            settings.dataDirectory(), config.logDirs(), config.listeners(), settings().isEmpty() ? "; all configs at their defaults" : "");
    }

    /** Logs what no other part logs, and keeps all problems for the console. */
    private BrokerConfig reviewed(BrokerConfig valid) {
        SettingsReview review = new SettingsReview(settings);
        List<ConfigProblem> problems = new ArrayList<>(review.ofBroker(valid));
        problems.stream().filter(problem -> !DependentKeys.isAboutBrokerKey(problem)).forEach(ConfigProblem::log);
        problems.addAll(review.ofServices(valid));
        problems.addAll(IgnoredVariables.problems(System.getenv(), settings, valid));
        return valid.withProblems(problems);
    }

    /** The bean that was first is the last to go. */
    @PreDestroy
    void stop() {
        RecordMethods.forget();
    }

    @Override
    public Path dataDirectory() {
        return settings.dataDirectory();
    }

    @Override
    public int nodeId() {
        return parts.get(BrokerConfig.class).nodeId();
    }

    @Override
    public List<Path> logDirectories() {
        return config.logDirs();
    }

    @Override
    public Optional<ExternalRegistrySettings> externalRegistry() {
        return ExternalRegistryKeys.settings(config);
    }

    @Override
    public Map<String, Setting> settings() {
        Map<String, Setting> found = new TreeMap<>();
        Stream.concat(BrokerKeys.KEYS.all().keySet().stream(), config.listenerKeys().stream()).forEach(name -> settings.find(name)
            .ifPresent(setting -> found.put(name, new Setting(UrlCredentials.mask(BrokerKeys.KEYS.get(name), setting.value()), setting.source()))));
        return found;
    }
}
