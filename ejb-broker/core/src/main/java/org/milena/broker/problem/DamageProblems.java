package org.milena.broker.problem;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.BrokerProblem.Kind;
import org.milena.broker.log.DamagedRange;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.LogIntegrity;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.time.ClusterClock;

/** The logs that are damaged and not repaired yet, an overdue scrub, and a clock that differs from the metadata database's. */
public final class DamageProblems implements ProblemFinder {

    private static final int MAX_RANGES = 5;

    private final List<LogDirectory> directories;
    private final ClusterClock clock;

    public DamageProblems(List<LogDirectory> directories, ClusterClock clock) {
        this.directories = directories;
        this.clock = clock;
    }

    @Override
    public Stream<BrokerProblem> problems(long nowMs) {
        Stream<BrokerProblem> open = directories.stream().flatMap(directory -> directory.damage().logs().stream()).map(DamageProblems::of);
        Stream<BrokerProblem> unopened = directories.stream().flatMap(directory -> directory.damage().unopened().stream()).map(DamageProblems::of);
        Stream<BrokerProblem> time = clock.isWrong() ? Stream.of(BrokerProblem.of(Kind.CLOCK_DIFFERS).withAmount(Math.abs(clock.offsetMs())))
                : Stream.of();
        return Stream.of(open, unopened, directories.stream().flatMap(DamageProblems::ofScrub), time).flatMap(problems -> problems);
    }

    private static Stream<BrokerProblem> ofScrub(LogDirectory directory) {
        return directory.scrub().stream().filter(scrub -> scrub.overdueMs() > 0)
                .map(scrub -> BrokerProblem.of(Kind.SCRUB_OVERDUE).withSubject(directory.path().toString()).withAmount(scrub.ageMs()));
    }

    private static BrokerProblem of(PartitionLog log) {
        List<DamagedRange> damage = LogIntegrity.of(log).orElseThrow().damage();
        return of(log.topicPartition()).withDetail(damage.stream().limit(MAX_RANGES)
                .map(range -> range.firstOffset() + "-" + Math.max(range.firstOffset(), range.endOffset() - 1)).collect(Collectors.joining(", ")));
    }

    private static BrokerProblem of(TopicPartition partition) {
        return BrokerProblem.of(Kind.LOG_DAMAGED).withTopic(partition.topic()).withSubject(partition.toString());
    }
}
