package org.milena.connect.migration;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.utils.Utils;
import org.milena.connect.registry.RegistryClients;
import org.milena.schema.client.RegistryClient;
import org.milena.schema.client.RegistryClientException;
import org.milena.service.ClientAccess;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps of a migration, for one request. They act on Milena with the caller's rights, and each can be repeated after a failure. */
final class Migrations {

    private static final Logger LOG = LoggerFactory.getLogger(Migrations.class);
    private static final int MAX_TOPICS = 2000;
    private static final int MAX_GROUPS = 500;
    private static final String UNCONFIRMED = "unconfirmedConfigs";
    /** How long a request waits for the comparison of the records, which continues afterwards. */
    private static final Duration STATUS_PATIENCE = Duration.ofSeconds(3);
    private static final Duration CUT_OVER_PATIENCE = Duration.ofSeconds(30);
    private static final Duration IMPORT_PATIENCE = Duration.ofSeconds(60);

    private final Connectors connectors;
    private final ClientAccess milena;
    private final Verifiers verifiers;
    private final SchemaImports imports;

    /** The offsets at one moment, and the comparison of the records up to them. */
    private record Measurement(Progress progress, Verifier.Outcome records) {

        List<String> blockers() {
            return Stream.concat(progress.blockers().stream(), records.blockers().stream()).toList();
        }

        Report report(SourceSurvey survey) {
            return new Report(records.comparison(), records.leftBehind()).with(survey.leftBehind());
        }
    }

    /** @param milena the caller's login */
    Migrations(Connectors connectors, ClientAccess milena, Verifiers verifiers, SchemaImports imports) {
        this.connectors = connectors;
        this.milena = milena;
        this.verifiers = verifiers;
        this.imports = imports;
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
            List<String> warnings = new ArrayList<>();
            if (plan.registry().isPresent()) {
                warnings.addAll(imports.await(List.of(plan.name(), plan.registry()), importer(plan), SchemaImporter::run, IMPORT_PATIENCE)
                        .warnings());
            }
            if (!connectors.isExactlyOnce()) {
                warnings.add("This worker has exactly-once sources turned off, so a restart of a task can copy records twice.");
            }
            TopicCopier topics = new TopicCopier(source, target);
            plan = plan.withBaseline(topics.baseline(plan.topics()));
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
                TopicCopier.restoreConfigs(plan, plan.topics(), target);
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
                List.copyOf(topics), List.copyOf(names(request.groups(), "groups", MAX_GROUPS)), registry, List.of(), false,
                Baseline.UNKNOWN, Report.NONE);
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
        if (!plan.groups().isEmpty()) {
            // Describing a group makes a source that has never had one create __consumer_offsets. Listing them does not.
            requireAll(plan.groups(), source.groupIds(), "consumer group");
            requireAll(plan.groups(), source.describeGroups(plan.groups()).keySet(), "consumer group");
        }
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

    /** The brief status of each migration, with its lag if that can be measured within seconds. */
    List<Status> list(List<Plan> plans) {
        List<Optional<Progress>> measured = ListedLags.measure(plans.stream().map(this::measurement).toList());
        List<Status> statuses = new ArrayList<>();
        for (int i = 0; i < plans.size(); i++) {
            Status brief = connectors.brief(plans.get(i));
            statuses.add(measured.get(i).map(brief::withLag).orElse(brief));
        }
        return statuses;
    }

    /** Connect's API can be called only on the request's thread. */
    private Callable<Optional<Progress>> measurement(Plan plan) {
        if (plan.completed()) {
            return Optional::empty;
        }
        try {
            var copied = connectors.copiedOffsets(plan);
            return () -> {
                try (Cluster source = Cluster.source(plan.source()); Cluster target = target()) {
                    return Optional.of(Progress.measure(plan, source, target, copied));
                }
            };
        } catch (MigrationException e) { // It concerns only this migration, whose own page shows the cause.
            return Optional::empty;
        }
    }

    Status status(Plan plan) {
        Status brief = connectors.brief(plan);
        if (plan.completed()) {
            return brief;
        }
        try (Cluster source = Cluster.source(plan.source()); Cluster target = target()) {
            Measurement now = measure(plan, source, target, STATUS_PATIENCE);
            boolean caughtUp = now.progress().lag() == 0 && now.records().comparison().state() != Status.Verdict.RUNNING;
            Status.State state = brief.state() == Status.State.COPYING && caughtUp ? Status.State.CAUGHT_UP : brief.state();
            SourceSurvey survey = SourceSurvey.of(plan, source, target, now.progress(), verifiers.of(plan));
            Report report = now.report(survey);
            return new Status(plan.name(), plan.bootstrapServers(), state, brief.error(), now.progress().lag(), plan.connectors(),
                    now.progress().topics(), now.progress().groups(), schemas(plan, now.progress()), now.blockers(),
                    Stream.concat(plan.warnings().stream(), survey.warnings().stream()).toList(), report.comparison(), report.leftBehind());
        } catch (MigrationException e) {
            return Status.brief(plan, Status.State.FAILED, e.getMessage());
        }
    }

    private Measurement measure(Plan plan, Cluster source, Cluster target, Duration patience) {
        Progress progress = Progress.measure(plan, source, target, connectors.copiedOffsets(plan));
        Map<String, String> login = milena.properties(); // the verifier outlives this request, and must not keep it in memory
        var request = new Verifier.Request(progress.extents(), () -> Cluster.source(plan.source()), () -> new Cluster("Milena", login));
        return new Measurement(progress, verifiers.of(plan).verify(request, progress.lag() == 0 ? patience : Duration.ZERO));
    }

    AccessRules access(Plan plan) {
        if (plan.completed()) {
            throw new MigrationException(MigrationException.CONFLICT, "The migration " + plan.name() + " is completed and no longer has the source's "
                    + "login. Create the ACLs and quotas that its report lists, or copy them with another migration.");
        }
        try (Cluster source = Cluster.source(plan.source())) {
            return AccessRules.read(source);
        }
    }

    /** Stops copying, and gives the groups their offsets, the topics their final configs and the registry its schemas. */
    Status cutOver(Plan plan, boolean force) {
        if (plan.completed()) {
            return connectors.brief(plan);
        }
        try (Cluster source = Cluster.source(plan.source()); Cluster target = target()) {
            if (!force) {
                requireReady(plan, source, target, false);
            }
            List<String> schemas = new ArrayList<>();
            Optional<SchemaImporter> importer = plan.registry().flatMap(registry -> importStep(
                    () -> imports.await(plan.alias(), importer(plan), SchemaImporter::prepareCutOver, IMPORT_PATIENCE), force, schemas));
            Measurement last;
            SourceSurvey survey;
            try {
                connectors.stop(plan.connectors());
                // After the stop, so it includes the schemas of all copied records.
                importer.flatMap(prepared -> importStep(prepared::catchUp, force, schemas)).ifPresent(schemas::addAll);
                last = requireReady(plan, source, target, force); // the source may have changed meanwhile
                survey = SourceSurvey.of(plan, source, target, last.progress(), verifiers.of(plan));
            } catch (RuntimeException e) {
                connectors.resume(plan.connectors());
                throw e;
            }
            commitOffsets(last.progress(), target);
            List<String> configs = finishConfigs(plan, last.progress(), source, target);
            schemas.addAll(takeOverSchemas(plan, source));
            importer.or(() -> plan.registry().map(registry -> importer(plan)))
                    .flatMap(each -> importStep(each::copyModes, force, schemas)).ifPresent(schemas::addAll);
            Set<String> warnings = new TreeSet<>();
            List.of(plan.warnings(), survey.warnings(), schemas, configs).forEach(warnings::addAll);
            last.blockers().forEach(blocker -> warnings.add("The cut-over was forced: " + blocker));
            return complete(plan.withWarnings(List.copyOf(warnings)), last.progress(), last.report(survey).with(List.of(
                    LeftBehind.of(LeftBehind.Kind.CONFIGS, "Milena does not accept these topic configs.", configs),
                    LeftBehind.of(LeftBehind.Kind.SCHEMAS, "The schema registries differ in these points.", schemas))));
        }
    }

    private Measurement requireReady(Plan plan, Cluster source, Cluster target, boolean force) {
        Measurement now = measure(plan, source, target, CUT_OVER_PATIENCE);
        if (!force && !now.blockers().isEmpty()) {
            throw new MigrationException(MigrationException.CONFLICT, "Cannot cut over yet. " + String.join(" ", now.blockers()));
        }
        return now;
    }

    /** Returns the warnings. In a forced cut-over, either cluster can lack a topic. */
    private static List<String> finishConfigs(Plan plan, Progress progress, Cluster source, Cluster target) {
        Set<String> inBoth = progress.extents().keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
        List<String> warnings = new ArrayList<>(new TopicCopier(source, target).copyConfigs(List.copyOf(inBoth), true));
        warnings.addAll(TopicCopier.restoreConfigs(plan, plan.topics().stream().filter(topic -> !inBoth.contains(topic)).toList(), target));
        return warnings;
    }

    private Status complete(Plan plan, Progress progress, Report report) {
        connectors.delete(plan.offsetsConnector());
        connectors.patch(plan.recordsConnector(), plan.completionPatch(report));
        Waiting.until("this worker to read the completed migration", () -> connectors.plan(plan.name()).filter(Plan::completed).isPresent());
        return new Status(plan.name(), plan.bootstrapServers(), Status.State.COMPLETED, null, progress.lag(), List.of(plan.recordsConnector()),
                progress.topics(), progress.groups(), schemas(plan, progress), List.of(), plan.warnings(), report.comparison(), report.leftBehind());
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
        imports.cancel(plan.alias());
        connectors.stop(plan.connectors()); // a running task would create its internal topic again
        try (Cluster target = target()) {
            TopicCopier.deleteInternalTopics(plan, target);
            if (!plan.completed()) {
                TopicCopier.restoreConfigs(plan, plan.topics(), target).forEach(LOG::warn);
            }
        }
        connectors.delete(plan.offsetsConnector());
        connectors.delete(plan.recordsConnector());
    }

    private SchemaImporter importer(Plan plan) {
        return new SchemaImporter(RegistryClients.transport(List.of(plan.registry().orElseThrow())), registry(), Utils::sleep);
    }

    /** In a forced cut-over, a conflict becomes a warning, and the result is empty. */
    private static <T> Optional<T> importStep(Supplier<T> step, boolean force, List<String> warnings) {
        try {
            return Optional.of(step.get());
        } catch (MigrationException e) {
            if (!force || e.statusCode() != MigrationException.CONFLICT) {
                throw e;
            }
            warnings.add("The cut-over was forced, and the import of the schemas is incomplete: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** Returns what was left behind. Only Milena's registry has an owner. */
    private List<String> takeOverSchemas(Plan plan, Cluster source) {
        if (!plan.mirrorsSchemas() || milena.registry().isEmpty()) {
            return List.of();
        }
        try {
            if (registryStatus().getString("topic", "").equals("FOREIGN")) {
                registry().send("POST", "/takeover", null);
            }
            if (registryStatus().containsKey(UNCONFIRMED)) {
                confirmSchemaConfigs(source);
            }
            return RegistryContents.texts(registryStatus().get(UNCONFIRMED)).stream().map(scope -> "Part of the config of " + scope
                    + " is stored but not in effect. Review it at /milena/registry/unconfirmed-configs.").toList();
        } catch (RegistryClientException e) {
            throw new MigrationException(MigrationException.UPSTREAM, "Milena's registry cannot take over _schemas. " + e.getMessage()
                    + " Copying has stopped. Fix the cause and cut over again.");
        }
    }

    /** The configs were in effect in the source, unless it is another Milena, where they were unconfirmed too. */
    private void confirmSchemaConfigs(Cluster source) {
        var config = source.configs(List.of(Plan.SCHEMAS_TOPIC)).get(Plan.SCHEMAS_TOPIC);
        try {
            if (source.refusal(config) == null && source.get(config).get(TopicCopier.REGISTRY_OWNER) == null) {
                registry().send("POST", "/unconfirmed-configs", null);
            }
        } catch (RegistryClientException e) {
            if (e.kind() != RegistryClientException.Kind.REFUSED) { // after a refusal, the report lists them
                throw e;
            }
        }
    }

    private JsonObject registryStatus() {
        return RegistryContents.object(registry().send("GET", "/status", null));
    }

    private Status.Schemas schemas(Plan plan, Progress progress) {
        if (plan.registry().isEmpty() && !plan.mirrorsSchemas() || milena.registry().isEmpty()) {
            return null;
        }
        try {
            Set<String> present = new RegistryContents(registry()).subjects(false);
            if (plan.mirrorsSchemas()) {
                boolean lags = progress.topics().stream().anyMatch(topic -> topic.name().equals(Plan.SCHEMAS_TOPIC) && topic.lag() > 0);
                return new Status.Schemas(present.size(), lags ? null : present.size(), null);
            }
            Set<String> all = new RegistryContents(RegistryClients.of(plan.registry().get())).subjects(false);
            return new Status.Schemas((int) all.stream().filter(present::contains).count(), all.size(), null);
        } catch (RegistryClientException e) {
            return new Status.Schemas(0, null, e.getMessage());
        }
    }

    private RegistryClient registry() {
        return RegistryClients.of(milena.registry().orElseThrow(() -> invalid("This worker knows no schema registry to copy the schemas to.")));
    }

    private Cluster target() {
        return new Cluster("Milena", milena.properties());
    }

    private static MigrationException invalid(String message) {
        return new MigrationException(MigrationException.INVALID, message);
    }
}
