package org.milena.connect.migration;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.kafka.common.errors.ApiException;
import org.milena.service.ClientAccess;
import org.milena.service.RegistryClient;
import org.milena.service.RegistryException;

/** The steps of a migration, for one request. They act on Milena with the caller's rights, and each can be repeated after a failure. */
final class Migrations {

    private static final int MAX_TOPICS = 2000;
    private static final int MAX_GROUPS = 500;

    private final Connectors connectors;
    private final ClientAccess milena;

    /** @param milena the caller's login */
    Migrations(Connectors connectors, ClientAccess milena) {
        this.connectors = connectors;
        this.milena = milena;
    }

    Inspection inspect(Source from) {
        try (Cluster source = Cluster.source(from.clientProperties()); Cluster target = target()) {
            return Inspection.of(source, from.registry(), target, connectors.plans());
        }
    }

    /** Returns the warnings. */
    List<String> start(StartRequest request) {
        Plan plan = plan(request);
        if (connectors.plan(plan.name()).isPresent()) {
            throw new MigrationException(MigrationException.CONFLICT, "The migration " + plan.name() + " exists already.");
        }
        for (String connector : List.of(plan.recordsConnector(), plan.offsetsConnector())) {
            if (connectors.exists(connector)) {
                throw new MigrationException(MigrationException.CONFLICT, "The connector " + connector + " exists. Delete it or use another name.");
            }
        }
        try (Cluster source = Cluster.source(plan.source()); Cluster target = target()) {
            check(plan, source, target);
            List<String> warnings = new ArrayList<>(importSchemas(plan));
            if (!connectors.isExactlyOnce()) {
                warnings.add("This worker has exactly-once sources turned off, so a restart of a task can copy records twice.");
            }
            TopicCopier topics = new TopicCopier(source, target);
            try {
                topics.create(plan, milena.replicationFactor());
                warnings.addAll(topics.copyConfigs(plan.topics(), false));
                // The records connector comes last: until it exists, nothing is copied and the request can be repeated.
                if (!plan.syncedGroups().isEmpty()) {
                    connectors.create(plan.offsetsConnector(), plan.offsetsConfig(milena.replicationFactor()));
                }
                connectors.create(plan.recordsConnector(),
                        plan.withWarnings(warnings).recordsConfig(milena.replicationFactor(), topics.maxMessageBytes(), connectors.isExactlyOnce()));
            } catch (RuntimeException e) {
                undoStart(plan, target, e);
                throw e;
            }
            return warnings;
        }
    }

    private void undoStart(Plan plan, Cluster target, RuntimeException failure) {
        try {
            if (!connectors.exists(plan.recordsConnector())) {
                connectors.delete(plan.offsetsConnector());
                TopicCopier.deleteInternalTopics(plan, target);
            }
        } catch (RuntimeException e) {
            failure.addSuppressed(e);
        }
    }

    private static Plan plan(StartRequest request) {
        if (request.name() == null || !Plan.NAME.matcher(request.name()).matches()) {
            throw invalid("A migration's name has 1 to 64 characters: ASCII letters, digits, hyphens and underscores.");
        }
        Set<String> topics = names(request.topics(), "topics", MAX_TOPICS);
        if (topics.isEmpty() || topics.contains(Plan.SCHEMAS_TOPIC)) {
            throw invalid(topics.isEmpty() ? "Choose at least one topic." : "To migrate _schemas, set \"schemas\" instead of listing the topic.");
        }
        var registry = request.source().registry().filter(access -> request.schemas());
        if (request.schemas() && registry.isEmpty()) {
            topics.add(Plan.SCHEMAS_TOPIC);
        }
        return new Plan(request.name(), request.name() + "-" + UUID.randomUUID().toString().substring(0, 8), request.source().clientProperties(),
                List.copyOf(topics), List.copyOf(names(request.groups(), "groups", MAX_GROUPS)), registry, List.of(), false);
    }

    private static Set<String> names(List<String> given, String what, int limit) {
        List<String> names = Objects.requireNonNullElse(given, List.of());
        if (names.size() > limit || names.stream().anyMatch(name -> name == null || name.isEmpty())) {
            throw invalid("A migration has at most " + limit + " " + what + ", and none with an empty name.");
        }
        return new TreeSet<>(names);
    }

    private void check(Plan plan, Cluster source, Cluster target) {
        Inspection.distinctId(source, target);
        Set<String> existing = source.topicNames();
        if (plan.mirrorsSchemas() && !existing.contains(Plan.SCHEMAS_TOPIC)) {
            throw invalid("The source has no topic _schemas. To migrate the schemas, enter the URL of its registry.");
        }
        requireAll(plan.topics(), existing, "topic");
        requireAll(plan.groups(), source.describeGroups(plan.groups()).keySet(), "consumer group");
        for (Inspection.Topic topic : Inspection.topics(source, target, plan.topics(), connectors.plans())) {
            if (topic.problem() != null) {
                throw new MigrationException(MigrationException.CONFLICT, topic.name().equals(Plan.SCHEMAS_TOPIC)
                        ? "Milena's schema registry is in use. To migrate the schemas, enter the URL of the source's registry."
                        : "The topic " + topic.name() + " cannot be migrated. " + topic.problem());
            }
        }
    }

    private static void requireAll(Collection<String> wanted, Set<String> existing, String what) {
        wanted.stream().filter(name -> !existing.contains(name)).findFirst().ifPresent(name -> {
            throw invalid("The source has no " + what + " " + name + ", or its user cannot see it.");
        });
    }

    Status status(Plan plan) {
        Status brief = connectors.brief(plan);
        if (plan.completed()) {
            return brief;
        }
        try (Cluster source = Cluster.source(plan.source()); Cluster target = target()) {
            Progress progress = Progress.measure(plan, source, target, connectors.copiedOffsets(plan));
            Status.State state = brief.state() == Status.State.COPYING && progress.lag() == 0 ? Status.State.CAUGHT_UP : brief.state();
            return full(plan, state, brief.error(), progress, progress.blockers());
        } catch (MigrationException e) {
            return Status.brief(plan, Status.State.FAILED, e.getMessage());
        }
    }

    private Status full(Plan plan, Status.State state, String error, Progress progress, List<String> blockers) {
        return new Status(plan.name(), plan.bootstrapServers(), state, error, progress.lag(), plan.connectors(), progress.topics(), progress.groups(),
                schemas(plan, progress), blockers, plan.warnings());
    }

    /** Stops copying, and gives the groups their offsets, the topics their final configs and the registry its schemas. */
    Status cutOver(Plan plan, boolean force) {
        if (plan.completed()) {
            return connectors.brief(plan);
        }
        try (Cluster source = Cluster.source(plan.source()); Cluster target = target()) {
            requireReady(plan, source, target, force);
            Set<String> warnings = new TreeSet<>(plan.warnings());
            warnings.addAll(importSchemas(plan));
            Progress progress;
            try {
                connectors.stop(plan.connectors());
                progress = requireReady(plan, source, target, force); // the source may have changed meanwhile
            } catch (RuntimeException e) {
                connectors.resume(plan.connectors());
                throw e;
            }
            progress.blockers().forEach(blocker -> warnings.add("The cut-over was forced: " + blocker));
            commitOffsets(progress, target);
            List<String> topics = progress.topics().stream().filter(topic -> topic.partitions() > 0).map(Status.Topic::name)
                    .filter(topic -> !topic.equals(Plan.SCHEMAS_TOPIC)).toList();
            warnings.addAll(new TopicCopier(source, target).copyConfigs(topics, true));
            takeOverSchemas(plan);
            connectors.delete(plan.offsetsConnector());
            connectors.patch(plan.recordsConnector(), plan.withWarnings(List.copyOf(warnings)).completionPatch());
            Waiting.until("this worker to read the completed migration", () -> connectors.plan(plan.name()).filter(Plan::completed).isPresent());
            return full(connectors.plan(plan.name()).orElse(plan), Status.State.COMPLETED, null, progress, List.of());
        }
    }

    private Progress requireReady(Plan plan, Cluster source, Cluster target, boolean force) {
        Progress progress = Progress.measure(plan, source, target, connectors.copiedOffsets(plan));
        if (!force && !progress.blockers().isEmpty()) {
            throw new MigrationException(MigrationException.CONFLICT, "Cannot cut over yet. " + String.join(" ", progress.blockers()));
        }
        return progress;
    }

    private static void commitOffsets(Progress progress, Cluster target) {
        progress.offsets().forEach((group, offsets) -> {
            ApiException refusal = offsets.isEmpty() ? null : target.refusal(target.admin().alterConsumerGroupOffsets(group, offsets).all());
            if (refusal != null) {
                throw new MigrationException(MigrationException.CONFLICT, "Cannot set the offsets of the group " + group + " in Milena: "
                        + refusal.getMessage() + " Copying has stopped. Fix the cause and cut over again.");
            }
        });
    }

    void delete(Plan plan) {
        connectors.stop(plan.connectors()); // a running task would create its internal topic again
        try (Cluster target = target()) {
            TopicCopier.deleteInternalTopics(plan, target);
        }
        connectors.delete(plan.offsetsConnector());
        connectors.delete(plan.recordsConnector());
    }

    private List<String> importSchemas(Plan plan) {
        return plan.registry().map(source -> new SchemaImporter(new RegistryClient(source), registry()).run()).orElse(List.of());
    }

    /** Only Milena's registry has an owner. */
    private void takeOverSchemas(Plan plan) {
        try {
            if (plan.mirrorsSchemas() && milena.registry().isPresent() && registry().send("GET", "/status", null).path("topic").asText()
                    .equals("FOREIGN")) {
                registry().send("POST", "/takeover", null);
            }
        } catch (RegistryException e) {
            throw new MigrationException(MigrationException.UPSTREAM, "Milena's registry cannot take over _schemas. " + e.getMessage()
                    + " Copying has stopped. Fix the cause and cut over again.");
        }
    }

    private Status.Schemas schemas(Plan plan, Progress progress) {
        if (plan.registry().isEmpty() && !plan.mirrorsSchemas() || milena.registry().isEmpty()) {
            return null;
        }
        try {
            Set<String> present = new HashSet<>(registry().subjects());
            if (plan.mirrorsSchemas()) {
                boolean lags = progress.topics().stream().anyMatch(topic -> topic.name().equals(Plan.SCHEMAS_TOPIC) && topic.lag() > 0);
                return new Status.Schemas(present.size(), lags ? null : present.size(), null);
            }
            List<String> all = new RegistryClient(plan.registry().get()).subjects();
            return new Status.Schemas((int) all.stream().filter(present::contains).count(), all.size(), null);
        } catch (RegistryException e) {
            return new Status.Schemas(0, null, e.getMessage());
        }
    }

    private RegistryClient registry() {
        return new RegistryClient(milena.registry().orElseThrow(() -> invalid("This worker knows no schema registry to copy the schemas to.")));
    }

    private Cluster target() {
        return new Cluster("Milena", milena.properties());
    }

    private static MigrationException invalid(String message) {
        return new MigrationException(MigrationException.INVALID, message);
    }
}
