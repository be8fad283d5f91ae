package org.milena.broker.cluster;

import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.testing.TestAuthorizers;
import org.milena.broker.time.Timer;

/** The context of one request to a simulated broker, from another broker or from a client. Every operation is authorized. */
final class SimRequest implements RequestContext {

    private final SimThreads threads;
    /** The id of the sending broker, or -1 for a client. */
    private final int senderId;
    /** Null for a private request. */
    private final ApiKeys key;
    private final short version;
    final CompletableFuture<ApiMessage> responseFuture = new CompletableFuture<>();

    SimRequest(SimThreads threads, int senderId, ApiKeys key, short version) {
        this.threads = threads;
        this.senderId = senderId;
        this.key = key;
        this.version = version;
    }

    @Override
    public ApiKeys apiKey() {
        return key;
    }

    @Override
    public short apiVersion() {
        return version;
    }

    @Override
    public int correlationId() {
        return 0;
    }

    @Override
    public String clientId() {
        return "broker-" + senderId;
    }

    @Override
    public InetAddress clientAddress() {
        return InetAddress.getLoopbackAddress();
    }

    @Override
    public KafkaPrincipal principal() {
        return KafkaPrincipal.ANONYMOUS;
    }

    @Override
    public int member() {
        return senderId;
    }

    @Override
    public Authorization authorization() {
        return TestAuthorizers.UNRESTRICTED;
    }

    @Override
    public String listenerName() {
        return "PLAINTEXT";
    }

    @Override
    public String connectionId() {
        return "from-" + senderId;
    }

    @Override
    public Executor executor() {
        return threads;
    }

    @Override
    public Timer.Task schedule(long delayMs, Runnable action) {
        return threads.schedule(delayMs, action);
    }

    @Override
    public void reply(ApiMessage response) {
        responseFuture.complete(response);
    }

    @Override
    public void noReply() {
        throw new AssertionError("The simulation does not support requests without a response");
    }

    @Override
    public void fail(Throwable error) {
        responseFuture.completeExceptionally(error);
    }

    @Override
    public void closeConnection() {
        responseFuture.completeExceptionally(new org.apache.kafka.common.errors.DisconnectException());
    }

    @Override
    public void onClose(Runnable action) {
        // A simulated connection never closes before the response is sent.
    }

    @Override
    public void onDisconnect(Runnable action) {
        // A simulated sender never disconnects before the response is sent.
    }
}
