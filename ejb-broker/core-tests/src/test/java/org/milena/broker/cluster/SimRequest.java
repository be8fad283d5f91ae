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

/** A request of another broker, in the simulation. */
final class SimRequest implements RequestContext {

    private final SimThreads threads;
    private final int member;
    private final ApiKeys key;
    private final short version;
    final CompletableFuture<ApiMessage> answer = new CompletableFuture<>();

    SimRequest(SimThreads threads, int member, ApiKeys key, short version) {
        this.threads = threads;
        this.member = member;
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
        return "broker-" + member;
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
        return member;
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
        return "from-" + member;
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
        answer.complete(response);
    }

    @Override
    public void noReply() {
        throw new AssertionError("Brokers want answers");
    }

    @Override
    public void fail(Throwable error) {
        answer.completeExceptionally(error);
    }

    @Override
    public void closeConnection() {
        answer.completeExceptionally(new org.apache.kafka.common.errors.DisconnectException());
    }

    @Override
    public void onClose(Runnable action) {
        // a connection of the simulation never closes before the answer
    }

    @Override
    public void onDisconnect(Runnable action) {
        // likewise
    }
}
