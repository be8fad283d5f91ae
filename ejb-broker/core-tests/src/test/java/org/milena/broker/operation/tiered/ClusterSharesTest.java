package org.milena.broker.operation.tiered;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.ByBroker;
import org.milena.broker.api.operation.MissingBroker;
import org.milena.broker.api.operation.MissingBroker.Reason;
import org.milena.broker.api.operation.TieredStorageStatus;
import org.milena.broker.api.operation.TieredStorageStatus.Alert;
import org.milena.broker.api.operation.TieredStorageStatus.ProblemKind;
import org.milena.broker.api.operation.TieredStorageStatus.Usage;
import org.milena.broker.health.TieredStorageAlerts;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.operation.tiered.BrokerShare.Leader;
import org.milena.broker.operation.tiered.BrokerShare.Problem;
import org.milena.broker.remote.RemoteProblem;
import org.milena.broker.testing.PrivateMessages;
import org.milena.protocol.message.DescribeTieredStorageResponseData;

/** How the problems of several brokers travel and are grouped. */
class ClusterSharesTest {

    private static final Problem FOREIGN = new Problem(null, ProblemKind.OWNERSHIP, "set milena.remote.claim=7");

    private static Problem blocked(String topic, int partition, String message) {
        return new Problem(new TopicPartition(topic, partition), ProblemKind.TRANSACTION, message);
    }

    private static ByBroker<BrokerShare> share(int broker, Problem... problems) {
        return ByBroker.of(broker, new BrokerShare(true, Map.of(), List.of(problems)));
    }

    @Test
    void problemsAreGroupedWithoutThoseOfHiddenTopics() {
        ByBroker<BrokerShare> shares = share(1, FOREIGN, blocked("hidden", 0, "secret"), blocked("orders", 2, "second"), blocked("orders", 3, ""))
                .and(share(2, FOREIGN, blocked("orders", 0, "first"), blocked("orders", 1, ""), blocked("orders", 2, "")))
                .and(ByBroker.without(List.of(new MissingBroker(3, Reason.EARLIER_RELEASE), new MissingBroker(4, Reason.NO_RESPONSE))));

        TieredStorageStatus status = new ClusterShares(shares).status(MetadataImages.empty(""), "orders"::equals);

        assertThat(status.alerts()).containsExactly(new Alert(ProblemKind.OWNERSHIP, List.of(1, 2), 0, List.of(), FOREIGN.message()),
                new Alert(ProblemKind.TRANSACTION, List.of(1, 2), 4, List.of("orders-0", "orders-1", "orders-2"), "first"));
        assertThat(status.missing()).containsExactly(new MissingBroker(4, Reason.NO_RESPONSE));
    }

    @Test
    void anOutageOfManyPartitionsFitsInASmallResponse() {
        RemoteProblem problem = new RemoteProblem(RemoteProblem.Kind.BUCKET, "하".repeat(50_000), 0);
        List<Problem> problems = BrokerShare.problems(new TieredStorageAlerts(Optional.of(problem),
                IntStream.range(0, 1_000).boxed().collect(Collectors.toMap(index -> new TopicPartition("orders", index), index -> problem))));
        BrokerShare share = new BrokerShare(true, Map.of(new TopicPartition("orders", 1), new Leader(6, new Usage(1, 2, 3, 4, 5))), problems);

        DescribeTieredStorageResponseData response = TieredStorageMessages.response(share);
        ByteBuffer wire = PrivateMessages.bytes(response, 0);

        assertThat(wire.capacity()).isLessThan(50_000);
        assertThat(problems).hasSize(1_001);
        assertThat(TieredStorageMessages.share(PrivateMessages.reread(response, 0))).isEqualTo(share);
    }
}
