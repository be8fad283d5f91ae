package org.milena.compat.tiered;

import static org.milena.compat.tiered.Clients.topic;

import java.util.List;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;

/** The part of the program that validates and describes the configs of tiered storage. */
final class ConfigSteps {

    private static final String ON = "remote.storage.enable=true ";
    private static final ConfigResource BROKER = new ConfigResource(ConfigResource.Type.BROKER, "1");
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");

    private static final List<String> OUT_OF_RANGE = List.of("remote.storage.enable=yes", "local.retention.ms=-3", "local.retention.bytes=-3",
            "remote.copy.lag.ms=-2", "remote.copy.lag.bytes=-2", "remote.log.copy.disable=1", "remote.log.delete.on.disable=1");

    /** Each is tried with and without {@code remote.storage.enable}. */
    private static final List<String> COMBINATIONS = List.of("retention.ms=1000",
            "cleanup.policy=compact", "cleanup.policy=compact,delete", "cleanup.policy=",
            "retention.ms=1000 local.retention.ms=1000", "retention.ms=1000 local.retention.ms=1001", "retention.ms=1000 local.retention.ms=-1",
            "retention.ms=0 local.retention.ms=1", "retention.ms=-1 local.retention.ms=-1", "retention.ms=-1 local.retention.ms=5",
            "local.retention.ms=604800001", "local.retention.ms=-1",
            "retention.bytes=1000 local.retention.bytes=1000", "retention.bytes=1000 local.retention.bytes=1001",
            "retention.bytes=0 local.retention.bytes=-1", "retention.bytes=-1 local.retention.bytes=7", "local.retention.bytes=-1",
            "local.retention.ms=10 remote.copy.lag.ms=10", "local.retention.ms=10 remote.copy.lag.ms=11", "remote.copy.lag.ms=604800001",
            "retention.ms=-1 remote.copy.lag.ms=604800001", "local.retention.ms=0 remote.copy.lag.ms=-1",
            "local.retention.bytes=10 remote.copy.lag.bytes=10", "local.retention.bytes=0 remote.copy.lag.bytes=1",
            "retention.bytes=10 remote.copy.lag.bytes=11", "remote.copy.lag.bytes=11",
            "remote.log.copy.disable=true", "remote.log.copy.disable=true local.retention.ms=10",
            "remote.log.copy.disable=true local.retention.ms=604800000", "remote.log.copy.disable=true local.retention.bytes=10",
            "remote.log.copy.disable=true local.retention.bytes=-1", "remote.log.delete.on.disable=true",
            // Several faults at once show the order of the checks.
            "cleanup.policy=compact local.retention.ms=-1", "retention.bytes=1 local.retention.bytes=2 local.retention.ms=-1",
            "local.retention.ms=1 local.retention.bytes=1 remote.copy.lag.ms=2 remote.copy.lag.bytes=2 remote.log.copy.disable=true",
            "local.retention.ms=1 local.retention.bytes=1 remote.log.copy.disable=true");

    private static final List<String> BROKER_CONFIGS = List.of("log.local.retention.ms=-3", "log.local.retention.ms=-1",
            "log.local.retention.ms=604800000", "log.local.retention.ms=604800001", "log.retention.ms=-1 log.local.retention.ms=-1",
            "log.retention.bytes=10 log.local.retention.bytes=11", "log.retention.bytes=10 log.local.retention.bytes=-1",
            "log.local.retention.bytes=11", "log.retention.bytes=10 log.local.retention.bytes=11 log.local.retention.ms=-1",
            "log.remote.copy.lag.ms=-2", "log.remote.copy.lag.ms=604800001", "log.local.retention.ms=5 log.remote.copy.lag.ms=6",
            "log.local.retention.bytes=5 log.remote.copy.lag.bytes=6", "log.remote.copy.lag.bytes=6",
            "remote.log.manager.copy.max.bytes.per.second=0", "remote.log.manager.copy.max.bytes.per.second=1000",
            "remote.log.manager.fetch.max.bytes.per.second=0", "remote.log.manager.fetch.max.bytes.per.second=1000",
            "remote.fetch.max.wait.ms=0", "remote.fetch.max.wait.ms=100", "remote.list.offsets.request.timeout.ms=0",
            "remote.list.offsets.request.timeout.ms=100", "remote.log.storage.system.enable=true", "remote.log.manager.task.interval.ms=5");

    private static final List<String> TOPIC_KEYS = List.of("remote.storage.enable", "local.retention.ms", "local.retention.bytes",
            "remote.copy.lag.ms", "remote.copy.lag.bytes", "remote.log.copy.disable", "remote.log.delete.on.disable");

    private static final List<String> BROKER_KEYS = List.of("remote.log.storage.system.enable", "remote.log.manager.task.interval.ms",
            "log.local.retention.ms", "log.local.retention.bytes", "log.remote.copy.lag.ms", "log.remote.copy.lag.bytes",
            "remote.log.manager.copy.max.bytes.per.second", "remote.log.manager.fetch.max.bytes.per.second", "remote.fetch.max.wait.ms",
            "remote.list.offsets.request.timeout.ms", "remote.log.manager.copier.thread.pool.size", "remote.log.reader.threads");

    private final Clients clients;
    private final Transcript transcript;

    ConfigSteps(Clients clients, Transcript transcript) {
        this.clients = clients;
        this.transcript = transcript;
    }

    /** On a broker with {@code remote.log.storage.system.enable=false}. */
    void withoutTieredStorage() throws Exception {
        clients.create("plain", "");
        for (String configs : List.of(ON.trim(), ON + "cleanup.policy=compact", ON + "local.retention.ms=-1", "remote.storage.enable=false")) {
            transcript.outcome("broker off, create " + configs, () -> clients.validateCreation(configs));
            transcript.outcome("broker off, alter " + configs, () -> clients.validateAlteration(topic("plain"), configs));
        }
        for (String configs : COMBINATIONS) {
            transcript.outcome("broker off, create " + configs, () -> clients.validateCreation(configs));
        }
        for (String configs : List.of("log.local.retention.ms=-1", "log.local.retention.ms=5", "log.remote.copy.lag.ms=604800001")) {
            transcript.outcome("broker off, all brokers " + configs, () -> clients.validateAlteration(ALL_BROKERS, configs));
        }
        describe("broker off, describe topic", topic("plain"), TOPIC_KEYS);
    }

    void topics() throws Exception {
        for (String configs : OUT_OF_RANGE) {
            transcript.outcome("create " + configs, () -> clients.validateCreation(configs));
        }
        clients.create("configured", ON);
        for (String configs : COMBINATIONS) {
            transcript.outcome("create " + configs, () -> clients.validateCreation(configs));
            transcript.outcome("create " + ON + configs, () -> clients.validateCreation(ON + configs));
            transcript.outcome("alter tiered " + configs, () -> clients.validateAlteration(topic("configured"), configs));
        }
        for (String configs : List.of("remote.storage.enable=false", "remote.storage.enable=false remote.log.delete.on.disable=false",
                "remote.storage.enable=false remote.log.copy.disable=true", "remote.storage.enable=false remote.log.delete.on.disable=true",
                "remote.storage.enable=false remote.log.delete.on.disable=true cleanup.policy=compact", "remote.log.delete.on.disable=true",
                "retention.ms=5", "remote.storage.enable=TRUE")) {
            transcript.outcome("disable by IncrementalAlterConfigs " + configs, () -> clients.validateAlteration(topic("configured"), configs));
            transcript.outcome("disable by AlterConfigs " + configs, () -> clients.validateReplacement("configured", configs));
        }
        for (String configs : List.of("remote.storage.enable", "remote.storage.enable remote.log.delete.on.disable=true")) {
            transcript.outcome("disable by deleting " + configs, () -> clients.validateAlteration(topic("configured"), configs));
        }
        clients.alter(topic("configured"), "remote.log.delete.on.disable=true");
        transcript.outcome("disable after an earlier confirmation", () -> clients.validateAlteration(topic("configured"), "remote.storage.enable"));
        transcript.outcome("disable by AlterConfigs without the earlier confirmation", () -> clients.validateReplacement("configured", ""));
        transcript.outcome("enable an unknown topic", () -> clients.validateAlteration(topic("unknown"), ON));

        clients.create("compacted", "cleanup.policy=compact");
        transcript.outcome("enable a compacted topic", () -> clients.validateAlteration(topic("compacted"), ON));
        transcript.outcome("enable and end compaction", () -> clients.validateAlteration(topic("compacted"), ON + "cleanup.policy=delete"));
    }

    /** After a transaction has created the topic. */
    void internalTopics() throws Exception {
        ConfigResource internal = topic(Topic.TRANSACTION_STATE_TOPIC_NAME);
        transcript.outcome("enable an internal topic", () -> clients.validateAlteration(internal, ON));
        transcript.outcome("enable an internal topic without compaction", () -> clients.validateAlteration(internal, ON + "cleanup.policy=delete"));
    }

    void brokers() throws Exception {
        for (String configs : BROKER_CONFIGS) {
            transcript.outcome("all brokers " + configs, () -> clients.validateAlteration(ALL_BROKERS, configs));
            transcript.outcome("one broker " + configs, () -> clients.validateAlteration(BROKER, configs));
        }
        transcript.outcome("a default of compaction that a tiered topic inherits",
                () -> clients.validateAlteration(ALL_BROKERS, "log.cleanup.policy=compact"));
        describe("describe broker", BROKER, BROKER_KEYS);
        describe("describe topic", topic("configured"), TOPIC_KEYS);

        clients.alter(ALL_BROKERS, "log.local.retention.ms=5000 log.remote.copy.lag.ms=-1");
        clients.alter(BROKER, "log.local.retention.bytes=7000 log.remote.copy.lag.bytes=6000");
        clients.alter(topic("configured"), "local.retention.bytes=8000");
        describe("describe topic with defaults", topic("configured"), TOPIC_KEYS.subList(1, 5));
        transcript.outcome("a total retention below the default of the local one",
                () -> clients.validateAlteration(ALL_BROKERS, "log.retention.ms=4999"));
        for (String configs : List.of("retention.ms=4999", "retention.ms=4999 local.retention.ms=-2", "remote.copy.lag.ms=5001",
                "remote.log.copy.disable=true")) {
            transcript.outcome("create with defaults " + ON + configs, () -> clients.validateCreation(ON + configs));
        }
        clients.alter(BROKER, "log.local.retention.bytes log.remote.copy.lag.bytes");
        clients.alter(ALL_BROKERS, "log.local.retention.ms log.remote.copy.lag.ms");
    }

    private void describe(String label, ConfigResource resource, List<String> keys) throws Exception {
        Config config = clients.describe(resource);
        for (String key : keys) {
            ConfigEntry entry = config.get(key);
            transcript.answer(label + " " + key, () -> entry.value() + " " + entry.type() + " " + entry.source()
                    + (entry.isReadOnly() ? " read-only " : " ")
                    + entry.synonyms().stream().map(synonym -> synonym.name() + "=" + synonym.value() + " " + synonym.source()).toList());
        }
    }
}
