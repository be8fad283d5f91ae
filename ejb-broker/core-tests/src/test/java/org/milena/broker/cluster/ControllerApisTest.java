package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.milena.broker.controller.channel.ControllerMessages;
import org.milena.protocol.message.AlterIsrRequestData;

/** Tests who may send and who serves the requests from brokers to the controller. {@link ReplicationTest} covers their effects. */
class ControllerApisTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3);

    private SimNode node(boolean isController) {
        cluster.world.advance(2_000);
        return cluster.nodes.stream().filter(node -> isController == (node.image().controllerId() == node.id)).findAny().orElseThrow();
    }

    private AlterIsrRequestData emptyAlterIsr() {
        return new AlterIsrRequestData().setBroker(7).setIncarnation(1).setControllerEpoch(cluster.store.view().controllerEpoch()).setNumber(1);
    }

    private CompletableFuture<ApiMessage> sendAlterIsr(SimNode node, int sender) {
        CompletableFuture<ApiMessage> response = node.serve(sender, 0, emptyAlterIsr());
        cluster.world.run();
        return response;
    }

    @Test
    void otherBrokersReturnNotController() {
        assertThat(sendAlterIsr(node(false), 7).join()).isEqualTo(ControllerMessages.response(List.of(Errors.NOT_CONTROLLER)));
        assertThat(sendAlterIsr(node(true), 7).join()).isEqualTo(ControllerMessages.response(List.of()));
    }

    @Test
    void aClientMayNotSendControllerRequests() {
        CompletableFuture<ApiMessage> response = sendAlterIsr(node(true), -1);
        assertThatThrownBy(response::join).hasRootCauseInstanceOf(ClusterAuthorizationException.class)
                .hasRootCauseMessage("Only a broker of this cluster may send this request");
    }
}
