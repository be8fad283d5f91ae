package org.milena.broker.problem;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.CheckNames;
import org.milena.broker.api.HealthWarning;
import org.milena.broker.api.LogManagement.Directory;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.BrokerProblem.Kind;
import org.milena.broker.cluster.SynchronousStandby;
import org.milena.broker.health.UnwritablePartition;
import org.milena.broker.operation.BrokerReport;
import org.milena.broker.replication.PartitionNames;

/** The broker's failed health checks and their warnings, its heartbeats, and its unclean elections. */
public final class HealthProblems implements ProblemFinder {

    private final Supplier<BrokerReport> reports;
    private final LongSupplier uncleanElections;
    private final Bursts<Kind> elections = new Bursts<>(Duration.ofDays(1));

    public HealthProblems(Supplier<BrokerReport> reports, LongSupplier uncleanElections) {
        this.reports = reports;
        this.uncleanElections = uncleanElections;
    }

    @Override
    public void sample(long nowMs) {
        elections.sample(Map.of(Kind.UNCLEAN_ELECTIONS, uncleanElections.getAsLong()), nowMs);
    }

    @Override
    public Stream<BrokerProblem> problems(long nowMs) {
        BrokerReport report = reports.get();
        BrokerStatus status = new BrokerStatus();
        report.register(status);
        Map<String, Check> readiness = status.readiness();
        Stream<BrokerProblem> failed = Stream.of(readiness, status.liveness()).flatMap(checks -> checks.entrySet().stream())
                .filter(check -> !check.getValue().up()).flatMap(check -> failure(check.getKey(), check.getValue(), report));
        Stream<BrokerProblem> warnings = readiness.values().stream().flatMap(check -> check.warnings().stream()).flatMap(HealthProblems::of);
        Stream<BrokerProblem> database = report.heartbeatFailure().map(BrokerProblem.of(Kind.METADATA_DATABASE_UNAVAILABLE)::withDetail).stream();
        Stream<BrokerProblem> unclean = elections.recent(nowMs).map(burst -> BrokerProblem.of(burst.key()).withAmount(burst.amount()));
        Stream<BrokerProblem> standby = report.standby() == SynchronousStandby.MISSING ? Stream.of(BrokerProblem.of(Kind.NO_SYNCHRONOUS_STANDBY))
                : Stream.empty();
        return Stream.of(failed, warnings, database, standby, unwritable(report.unwritable()), unclean).flatMap(problems -> problems);
    }

    /** One problem for each topic and cause. */
    private static Stream<BrokerProblem> unwritable(List<UnwritablePartition> partitions) {
        return partitions.stream().collect(Collectors.groupingBy(each -> List.of(each.partition().topic(), each.cause()))).values().stream()
                .map(alike -> BrokerProblem.of(Kind.PARTITIONS_UNWRITABLE).withTopic(alike.get(0).partition().topic())
                        .withSubject(PartitionNames.of(alike.stream().map(UnwritablePartition::partition).toList()))
                        .withAmount(alike.size()).withDetail(alike.get(0).cause()));
    }

    private static Stream<BrokerProblem> failure(String name, Check check, BrokerReport report) {
        if (name.equals(CheckNames.DISK_SPACE)) {
            return Stream.of(); // DiskProblems reports each directory
        }
        if (name.equals(CheckNames.BACKUP)) {
            return Stream.of(); // Monitoring.backup reports it for the whole cluster
        }
        List<Directory> offline = !name.equals(CheckNames.LOGS) ? List.of()
                : report.directories().stream().filter(directory -> directory.failure() != null).toList();
        if (offline.isEmpty()) {
            return Stream.of(BrokerProblem.of(Kind.CHECK_FAILED).withSubject(name).withDetail(String.join(", ", check.data().values())));
        }
        return offline.stream().map(directory -> BrokerProblem.of(Kind.LOG_DIRECTORY_OFFLINE).withSubject(directory.path().toString())
                .withDetail(directory.failure()));
    }

    private static Stream<BrokerProblem> of(HealthWarning warning) {
        return switch (warning.code()) {
            case UNKNOWN_TOPIC_CONFIGS -> forEachTopic(Kind.UNKNOWN_TOPIC_CONFIGS, warning);
            case REMOTE_RECORDS_MISSING -> forEachTopic(Kind.REMOTE_RECORDS_MISSING, warning);
            case INTERNAL_SINGLE_REPLICA -> forEachTopic(Kind.INTERNAL_SINGLE_REPLICA, warning);
            case SINGLE_REPLICA, TIERED_STORAGE -> Stream.of(); // Monitoring.singleCopies and TopicOperations.tieredStorage have the details
            case PENDING_COMMITS -> Stream.of(); // ClusterMonitoring.pendingCommits has the details
        };
    }

    private static Stream<BrokerProblem> forEachTopic(Kind kind, HealthWarning warning) {
        return Stream.of(warning.topics().split(", ")).map(BrokerProblem.of(kind)::withTopic);
    }
}
