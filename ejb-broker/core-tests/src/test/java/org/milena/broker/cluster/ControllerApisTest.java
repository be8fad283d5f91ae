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

/** The requests by which brokers and their controller speak; that they do their work shows in {@link ReplicationTest}. */
class ControllerApisTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3);

    private SimNode node(boolean controls) {
        cluster.world.advance(2_000);
        return cluster.nodes.stream().filter(node -> controls == (node.image().controllerId() == node.id)).findAny().orElseThrow();
    }

    private Struct noChanges() {
        Struct request = new Struct(ControllerSchemas.ISR_REQUEST);
        return request.set("broker", 7).set("incarnation", 1L).set("controller_epoch", cluster.store.view().controllerEpoch()).set("number", 1L)
                .set("changes", new Object[0]);
    }

    private CompletableFuture<Struct> ask(SimNode node, int member) {
        CompletableFuture<Struct> answer = node.serve(member, PrivateApiKey.ALTER_ISR, noChanges());
        cluster.world.run();
        return answer;
    }

    @Test
    void whoIsNotTheControllerSaysSo() {
        assertThat(ask(node(false), 7).join()).isEqualTo(ControllerMessages.answer(List.of(Errors.NOT_CONTROLLER)));
        assertThat(ask(node(true), 7).join()).isEqualTo(ControllerMessages.answer(List.of()));
    }

    @Test
    void nobodyElseMayAsk() {
        CompletableFuture<Struct> answer = ask(node(true), -1);
        assertThatThrownBy(answer::join).hasRootCauseInstanceOf(ClusterAuthorizationException.class)
                .hasRootCauseMessage("Only a broker of this cluster may send this request");
    }
}
