package org.milena.broker.operation.tiered;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.api.operation.TieredStorageStatus.ProblemKind;
import org.milena.broker.api.operation.TieredStorageStatus.Usage;
import org.milena.broker.operation.tiered.BrokerShare.Leader;
import org.milena.broker.operation.tiered.BrokerShare.Problem;
import org.milena.protocol.message.DescribeTieredStorageResponseData;
import org.milena.protocol.message.DescribeTieredStorageResponseData.TieredPartition;
import org.milena.protocol.message.DescribeTieredStorageResponseData.TieringProblem;

/** Reads and writes the response to DescribeTieredStorage. */
final class TieredStorageMessages {

    private static final TopicPartition WHOLE_BROKER = new TopicPartition("", -1);

    private TieredStorageMessages() {
    }

    static DescribeTieredStorageResponseData response(BrokerShare share) {
        return new DescribeTieredStorageResponseData().setEnabled(share.isEnabled())
                .setLeaders(share.leaders().entrySet().stream().map(each -> write(each.getKey(), each.getValue())).toList())
                .setProblems(share.problems().stream().map(TieredStorageMessages::write).toList());
    }

    private static TieredPartition write(TopicPartition partition, Leader leader) {
        Usage usage = leader.usage();
        return new TieredPartition().setTopic(partition.topic()).setPartition(partition.partition()).setLocalStartOffset(leader.localStartOffset())
                .setLocalBytes(usage.localBytes()).setRemoteBytes(usage.remoteBytes()).setTotalBytes(usage.totalBytes())
                .setLagBytes(usage.lagBytes()).setLagSegments(usage.lagSegments());
    }

    private static TieringProblem write(Problem problem) {
        TopicPartition partition = problem.partition() == null ? WHOLE_BROKER : problem.partition();
        return new TieringProblem().setTopic(partition.topic()).setPartition(partition.partition()).setKind(problem.kind().name())
                .setMessage(problem.message());
    }

    static BrokerShare share(DescribeTieredStorageResponseData response) {
        Map<TopicPartition, Leader> leaders = response.leaders().stream()
                .collect(Collectors.toMap(each -> new TopicPartition(each.topic(), each.partition()), TieredStorageMessages::leader));
        return new BrokerShare(response.enabled(), leaders, response.problems().stream().map(TieredStorageMessages::problem).toList());
    }

    private static Leader leader(TieredPartition each) {
        Usage usage = new Usage(each.localBytes(), each.remoteBytes(), each.totalBytes(), each.lagBytes(), each.lagSegments());
        return new Leader(each.localStartOffset(), usage);
    }

    /** A kind of a later release counts as a problem of the bucket. */
    private static Problem problem(TieringProblem reported) {
        TopicPartition partition = new TopicPartition(reported.topic(), reported.partition());
        ProblemKind kind = Stream.of(ProblemKind.values()).filter(each -> each.name().equals(reported.kind())).findFirst().orElse(ProblemKind.BUCKET);
        return new Problem(partition.equals(WHOLE_BROKER) ? null : partition, kind, reported.message());
    }
}
