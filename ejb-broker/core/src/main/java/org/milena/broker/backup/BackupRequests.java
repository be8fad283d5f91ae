package org.milena.broker.backup;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.Decoder;
import org.milena.broker.backup.format.Encoder;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.Routing;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;
import org.milena.protocol.schema.RecoveryPointSchemas;

/** Carries the {@link Step}s of a round from the controller to the leaders, by TakeRecoveryPoint or by a call. Nothing blocks. */
public final class BackupRequests {

    private static final PrivateApiKey API = PrivateApiKey.TAKE_RECOVERY_POINT;

    private final int nodeId;
    private final BackupLeader local;
    private final InterBrokerSender peers;

    public BackupRequests(int nodeId, BackupLeader local, InterBrokerSender peers) {
        this.nodeId = nodeId;
        this.local = local;
        this.peers = peers;
    }

    /** @param leader empty on a broker whose backup is off */
    public static Api<StructMessage, StructMessage> api(Optional<BackupLeader> leader) {
        return Api.interBroker(API, Routing.addressed(),
                (context, message) -> context.reply(new StructMessage(API, serve(leader, message.struct()))));
    }

    private static Struct serve(Optional<BackupLeader> leader, Struct request) {
        Struct response = new Struct(RecoveryPointSchemas.RESPONSE);
        try {
            byte[] result = leader.orElseThrow(() -> new BackupException("It lacks the config " + BackupKeys.INTERVAL_MS)).take(
                    request.getLong(RecoveryPointSchemas.ROUND.name), Step.values()[(Byte) request.get(RecoveryPointSchemas.STEP.name)],
                    Utils.toArray((ByteBuffer) request.get(RecoveryPointSchemas.CONTENT.name)));
            return response.set(RecoveryPointSchemas.ERROR.name, null).set(RecoveryPointSchemas.CONTENT.name, ByteBuffer.wrap(result));
        } catch (BackupException e) {
            return response.set(RecoveryPointSchemas.ERROR.name, e.getMessage()).set(RecoveryPointSchemas.CONTENT.name, ByteBuffer.allocate(0));
        }
    }

    CompletableFuture<Decoder> send(int broker, long round, Step step, Encoder argument) {
        Struct request = new Struct(RecoveryPointSchemas.REQUEST).set(RecoveryPointSchemas.ROUND.name, round)
                .set(RecoveryPointSchemas.STEP.name, (byte) step.ordinal())
                .set(RecoveryPointSchemas.CONTENT.name, ByteBuffer.wrap(argument.toBytes()));
        CompletableFuture<Struct> sent = broker != nodeId ? peers.send(broker, API, request)
                : CompletableFuture.completedFuture(request).thenApply(own -> serve(Optional.of(local), own));
        return sent.thenApply(response -> {
            String error = response.getString(RecoveryPointSchemas.ERROR.name);
            if (error != null) {
                throw new BackupException(error);
            }
            return new Decoder(Utils.toArray((ByteBuffer) response.get(RecoveryPointSchemas.CONTENT.name)));
        });
    }
}
