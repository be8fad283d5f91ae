package org.milena.broker.config;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keys of a {@code server.properties} of Apache Kafka 3 or 4 that Milena ignores, so that they may stay in a copied file. They configure Kafka's
 * controller quorum, ZooKeeper, communication between brokers and Kafka's own threads. A key that {@link BrokerKeys} declares takes effect even if
 * it matches one of the prefixes.
 *
 * <p>A key that protects access or data (TLS, SASL, authorizers, quotas, policies) must not be added here, because operators rely on its effect.
 */
public final class KeysWithoutEffect {

    private static final List<String> PREFIXES = List.of("zookeeper.", "controller.", "controlled.shutdown.", "metadata.log.", "metadata.max.",
            "replica.", "replication.quota.window.", "alter.log.dirs.replication.quota.window.", "inter.broker.", "leader.imbalance.",
            "unclean.leader.election.", "share.coordinator.", "group.share.", "group.streams.", "metrics.", "kafka.metrics.",
            "remote.log.metadata.", "rlmm.config.", "remote.log.index.file.cache.", "remote.log.manager.task.retry.",
            "remote.log.manager.copy.quota.window.", "remote.log.manager.fetch.quota.window.");

    /** Kafka's plugin for tiered storage and its configs, except those that ask for encryption. See {@link RemoteStorageRules#refusePlugin}. */
    private static final Pattern PLUGIN = Pattern.compile("remote\\.log\\.storage\\.manager\\..*|rsm\\.config\\.(?!.*(encrypt|\\bsse\\b)).*");

    private static final Set<String> NAMES = Set.of("process.roles", "broker.id.generation.enable", "reserved.broker.max.id",
            "broker.heartbeat.interval.ms", "broker.session.timeout.ms", "initial.broker.registration.timeout.ms", "control.plane.listener.name",
            "sasl.mechanism.inter.broker.protocol", "early.start.listeners",
            "num.replica.fetchers", "num.replica.alter.log.dirs.threads", "background.threads",
            "queued.max.requests", "request.timeout.ms", "server.max.startup.time.ms", "log.message.format.version", "log.preallocate",
            "log.flush.scheduler.interval.ms", "log.flush.start.offset.checkpoint.interval.ms", "log.cleaner.io.buffer.size",
            "log.cleaner.io.buffer.load.factor", "log.dir.failure.timeout.ms", "log.initial.task.delay.ms", "offsets.load.buffer.size",
            "offsets.commit.required.acks", "transaction.state.log.load.buffer.size",
            "fetch.purgatory.purge.interval.requests", "producer.purgatory.purge.interval.requests",
            "delete.records.purgatory.purge.interval.requests", "metric.reporters", "auto.include.jmx.reporter",
            "remote.log.manager.thread.pool.size", "remote.log.manager.follower.thread.pool.size", "remote.log.manager.expiration.thread.pool.size",
            "remote.log.reader.max.pending.tasks", "follower.fetch.last.tiered.offset.enable");

    /** Keys that are ignored only with this value, which describes what Milena always does. */
    private static final Map<String, String> SUPPORTED_VALUES = Map.of("log.cleaner.enable", "true",
            "transaction.two.phase.commit.enable", "false");

    private KeysWithoutEffect() {
    }

    static boolean contains(String name, String value) {
        return NAMES.contains(name) || SaslKeys.hasNoEffect(name) || PREFIXES.stream().anyMatch(name::startsWith) || PLUGIN.matcher(name).matches()
                || SUPPORTED_VALUES.containsKey(name) && SUPPORTED_VALUES.get(name).equalsIgnoreCase(value.trim());
    }

    /** Returns one line for the operator that lists the ignored keys in {@code values}; empty if there are none. */
    public static Optional<String> ignoredKeysMessage(Map<String, String> values) {
        Set<String> found = new TreeSet<>();
        values.forEach((name, value) -> {
            if (!BrokerKeys.KEYS.contains(name) && contains(name, value)) {
                found.add(name);
            }
        });
        return found.isEmpty() ? Optional.empty()
                : Optional.of("These Apache Kafka configs have no effect in Milena and are ignored: " + String.join(", ", found));
    }

    /**
     * Removes the listeners named in {@code controller.listener.names} from {@code listeners} and {@code advertised.listeners}. Milena has no
     * controller quorum that would use them.
     *
     * @param lookup returns the configured value of any key, including the keys that Milena does not declare
     */
    static void removeControllerListeners(Map<String, String> staticConfigs, Function<String, Optional<String>> lookup) {
        Optional<String> controllers = lookup.apply("controller.listener.names");
        if (controllers.isEmpty()) {
            return;
        }
        Set<String> names = Stream.of(controllers.get().split(",")).map(KeysWithoutEffect::upper).collect(Collectors.toSet());
        for (String key : List.of("listeners", "advertised.listeners")) {
            staticConfigs.computeIfPresent(key, (ignored, value) -> Stream.of(value.split(","))
                    .filter(listener -> !names.contains(upper(listener.split("://", 2)[0]))).collect(Collectors.joining(",")));
        }
    }

    private static String upper(String name) {
        return name.trim().toUpperCase(Locale.ROOT);
    }
}
