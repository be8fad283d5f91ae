package org.milena.broker.backup;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.Decoder;
import org.milena.broker.backup.format.Encoder;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.handler.Api;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.TakeRecoveryPointRequestData;
import org.milena.protocol.message.TakeRecoveryPointResponseData;

/** Carries the {@link Step}s of a round from the controller to the leaders, by TakeRecoveryPoint or by a call. Nothing blocks. */
public final class BackupRequests {

    private final int nodeId;
    private final BackupLeader local;
    private final InterBrokerSender peers;

    public BackupRequests(int nodeId, BackupLeader local, InterBrokerSender peers) {
        this.nodeId = nodeId;
        this.local = local;
        this.peers = peers;
    }

    /** @param leader empty on a broker whose backup is off */
    public static Api<TakeRecoveryPointRequestData, ApiMessage> api(Optional<BackupLeader> leader) {
        return Api.interBroker(PrivateApiKey.TAKE_RECOVERY_POINT, (context, request) -> context.reply(serve(leader, request)));
    }

    private static TakeRecoveryPointResponseData serve(Optional<BackupLeader> leader, TakeRecoveryPointRequestData request) {
        TakeRecoveryPointResponseData response = new TakeRecoveryPointResponseData();
        try {
            byte[] result = leader.orElseThrow(() -> new BackupException("It lacks the config " + BackupKeys.INTERVAL_MS)).take(
                    request.round(), Step.values()[request.step()], request.content());
            return response.setContent(result);
        } catch (BackupException e) {
            return response.setErrorMessage(e.getMessage());
        }
    }

    CompletableFuture<Decoder> send(int broker, long round, Step step, Encoder argument) {
        TakeRecoveryPointRequestData request = new TakeRecoveryPointRequestData().setRound(round)
                .setStep((byte) step.ordinal())
                .setContent(argument.toBytes());
        CompletableFuture<TakeRecoveryPointResponseData> sent = broker != nodeId ? peers.send(broker, request, TakeRecoveryPointResponseData.class)
                : CompletableFuture.completedFuture(request).thenApply(own -> serve(Optional.of(local), own));
        return sent.thenApply(response -> {
            String error = response.errorMessage();
            if (error != null) {
                throw new BackupException(error);
            }
            return new Decoder(response.content());
        });
    }
}
