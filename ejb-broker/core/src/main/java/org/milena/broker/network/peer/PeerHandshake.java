package org.milena.broker.network.peer;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.Monitoring;
import org.milena.broker.handler.member.MembershipHandshake;
import org.milena.broker.handler.member.MembershipHandshake.Side;
import org.milena.protocol.ClientSoftware;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.ProveMembershipRequestData;
import org.milena.protocol.message.ProveMembershipResponseData;

/**
 * The handshake that begins a connection to another broker. Both brokers prove by challenge and response that they know the cluster's secret.
 *
 * @param remoteBroker  the id of the broker that is expected at the other end
 * @param self          this broker's id
 * @param secrets       the cluster's secret, and a second one while it is rotated
 * @param pin           the fingerprint that the other broker's certificate must have; null for a plaintext connection
 * @param deadlineNanos the {@link System#nanoTime} by which the whole handshake must be complete
 */
record PeerHandshake(int remoteBroker, int self, String clusterId, List<byte[]> secrets, String pin, long deadlineNanos) {

    /** The size limit for responses until the other end is authenticated. */
    static final int MAX_RESPONSE_BYTES = 64 * 1024;

    private static final short API_VERSIONS_VERSION = 3;

    static PeerHandshake of(PeerClient client, Route route) {
        long timeoutMs = Math.min(PeerSockets.CONNECT_MS, client.settings().requestTimeoutMs());
        return new PeerHandshake(route.broker(), client.settings().self(), client.clusterId(), client.secrets(), route.pin(),
                System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs));
    }

    /**
     * Runs the handshake and returns the API versions that the other broker supports. If another process is at that address, the future fails with
     * a message that is worded as a clause, for use in a log line.
     */
    CompletableFuture<ApiVersionsResponseData> run(Consumer<Call<?>> connection) {
        String version = Monitoring.class.getPackage().getImplementationVersion(); // This module's manifest has no version.
        ApiVersionsRequestData request = new ApiVersionsRequestData().setClientSoftwareName(ClientSoftware.BROKER.softwareName())
                .setClientSoftwareVersion(version == null ? "unknown" : version);
        Call<ApiMessage> apiVersions = Call.of(ApiKeys.API_VERSIONS, API_VERSIONS_VERSION, request, deadlineNanos);
        connection.accept(apiVersions);
        return apiVersions.response().thenCompose(response -> {
            if (((ApiVersionsResponseData) response).apiKeys().find(PrivateApiKey.PROVE_MEMBERSHIP.id()) == null) {
                throw new ClusterAuthorizationException("the process at its address is not a broker of a Milena cluster");
            }
            return prove(connection, Side.CALLER).thenApply(proved -> (ApiVersionsResponseData) response);
        });
    }

    /**
     * Runs the handshake for a {@link RelayedConnection}, which carries the requests of an application in this server. It sends no ApiVersions
     * request, so that the other broker sees the application's software name instead of this broker's.
     */
    CompletableFuture<Void> runForApplication(Consumer<Call<?>> connection) {
        return prove(connection, Side.RELAY);
    }

    private CompletableFuture<Void> prove(Consumer<Call<?>> connection, Side side) {
        byte[] challenge = MembershipHandshake.newChallenge();
        return sendStep(connection, new ProveMembershipRequestData().setChallenge(challenge))
                .thenCompose(response -> sendStep(connection, new ProveMembershipRequestData().setProof(proof(side, challenge, response))))
                .thenAccept(response -> {
                    if (response.errorCode() != Errors.NONE.code()) {
                        throw new ClusterAuthorizationException("it did not accept this broker as broker " + self + " of its cluster ("
                                + Errors.forCode(response.errorCode()) + ")");
                    }
                });
    }

    private CompletableFuture<ProveMembershipResponseData> sendStep(Consumer<Call<?>> connection, ProveMembershipRequestData request) {
        Call<ApiMessage> call = Call.of((short) 0, request.setCaller(self), deadlineNanos);
        connection.accept(call);
        return call.response().thenApply(ProveMembershipResponseData.class::cast);
    }

    /** Returns this broker's proof. The other end's proof is verified first, so that only the expected broker ever receives this one. */
    private byte[] proof(Side side, byte[] challenge, ProveMembershipResponseData response) {
        if (!response.clusterId().equals(clusterId) || response.called() != remoteBroker) {
            throw new ClusterAuthorizationException("the process at its address is broker " + response.called() + " of cluster "
                    + response.clusterId() + ". Check advertised.listeners there");
        }
        MembershipHandshake handshake = new MembershipHandshake(clusterId, self, remoteBroker, challenge, response.challenge(), pin);
        byte[] secret = secrets.stream()
                .filter(each -> response.proof() != null && handshake.verify(Side.CALLED, each, response.proof())).findAny()
                .orElseThrow(() -> new ClusterAuthorizationException("the process at its address failed to authenticate as that broker. "
                        + "Both brokers must use the same metadata database. Restart one that has missed a rotation of the secret"));
        return handshake.proof(side, secret);
    }
}
