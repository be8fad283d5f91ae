package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.junit.jupiter.api.Test;
import org.milena.broker.controller.channel.ControllerMessages;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.schema.ControllerSchemas;

/** Tests who may send and who serves the requests from brokers to the controller. {@link ReplicationTest} covers their effects. */
class ControllerApisTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3);

    private SimNode node(boolean isController) {
        cluster.world.advance(2_000);
        return cluster.nodes.stream().filter(node -> isController == (node.image().controllerId() == node.id)).findAny().orElseThrow();
    }

    private Struct emptyAlterIsr() {
        Struct request = new Struct(ControllerSchemas.ISR_REQUEST);
        return request.set("broker", 7).set("incarnation", 1L).set("controller_epoch", cluster.store.view().controllerEpoch()).set("number", 1L)
                .set("changes", new Object[0]);
    }

    private CompletableFuture<Struct> sendAlterIsr(SimNode node, int sender) {
        CompletableFuture<Struct> response = node.serve(sender, PrivateApiKey.ALTER_ISR, emptyAlterIsr());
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
        CompletableFuture<Struct> response = sendAlterIsr(node(true), -1);
        assertThatThrownBy(response::join).hasRootCauseInstanceOf(ClusterAuthorizationException.class)
                .hasRootCauseMessage("Only a broker of this cluster may send this request");
    }
}
