package org.milena.broker.problem;

import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.BrokerProblem.Kind;
import org.milena.broker.log.LogManager;
import org.milena.broker.remote.RemoteCounters;
import org.milena.broker.remote.RemoteLogManager;
import org.milena.broker.remote.RemoteLogStatus;
import org.milena.broker.remote.RemoteProblem;

/** The problems of tiered storage that its status does not list by partition: uploads that stand still, and the history of untiered topics. */
public final class UploadProblems implements ProblemFinder {

    /** A topic with segments to upload. Each upload makes it another backlog, whose time begins again. */
    private record Backlog(String topic, long uploadedBytes) {
    }

    private final RemoteLogManager remoteLogs;
    private final LogManager logs;
    private final LastingConditions<Backlog> backlogs = new LastingConditions<>(Duration.ofMinutes(30));
    private Map<String, Long> waitingSegments = Map.of();

    public UploadProblems(RemoteLogManager remoteLogs, LogManager logs) {
        this.remoteLogs = remoteLogs;
        this.logs = logs;
    }

    @Override
    public void sample(long nowMs) {
        if (!remoteLogs.isEnabled()) {
            return;
        }
        waitingSegments = remoteLogs.statuses().stream().filter(status -> status.isLeader() && status.lagSegments() > 0 && uploadsAtOnce(status))
                .collect(Collectors.groupingBy(status -> status.partition().topic(), Collectors.summingLong(RemoteLogStatus::lagSegments)));
        Map<String, RemoteCounters> counters = remoteLogs.topicCounters();
        backlogs.sample(waitingSegments.keySet().stream().map(topic -> new Backlog(topic,
                counters.containsKey(topic) ? counters.get(topic).get(RemoteCounters.Event.COPY_BYTES) : 0)).toList(), nowMs);
    }

    /** With {@code remote.copy.lag.ms} and {@code remote.copy.lag.bytes}, segments wait on purpose. */
    private boolean uploadsAtOnce(RemoteLogStatus status) {
        return logs.log(status.partition()).map(log -> log.config().remote())
                .filter(config -> config.copyLagMs() == 0 || config.copyLagBytes() == 0).isPresent();
    }

    @Override
    public Stream<BrokerProblem> problems(long nowMs) {
        if (!remoteLogs.isEnabled()) {
            return Stream.of();
        }
        Stream<BrokerProblem> stalled = backlogs.lasting(nowMs).map(Backlog::topic)
                .map(topic -> BrokerProblem.of(Kind.UPLOADS_STALLED).withTopic(topic).withAmount(waitingSegments.get(topic)));
        Stream<BrokerProblem> untiered = remoteLogs.partitionProblems().entrySet().stream()
                .filter(problem -> problem.getValue().kind() == RemoteProblem.Kind.UNTIERED).map(Map.Entry::getKey)
                .map(partition -> BrokerProblem.of(Kind.UNTIERED_HISTORY).withTopic(partition.topic()).withSubject(partition.toString()));
        return Stream.concat(stalled, untiered);
    }
}
