package org.milena.broker.handler;

import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.time.Timer;
import org.milena.testing.Wait;

/** A request without a connection, served by a broker's {@link RequestProcessor} on behalf of any principal. */
public class TestRequest implements RequestContext {

    private final ApiKeys key;
    private final short version;
    private final Authorization authorization;
    private final int member;
    private final CompletableFuture<ApiMessage> response = new CompletableFuture<>();

    /** @param member the id of the broker that has sent or forwarded the request, or -1 */
    public TestRequest(ApiSpec api, int version, Authorization authorization, int member) {
        this.key = api.kafkaKey();
        this.version = (short) version;
        this.authorization = authorization;
        this.member = member;
    }

    /** Waits for the response, or throws the exception that the request failed with. */
    public ApiMessage await() {
        try {
            return response.orTimeout(Wait.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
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
        return 1;
    }

    @Override
    public String clientId() {
        return "test";
    }

    @Override
    public InetAddress clientAddress() {
        return authorization.principal().host();
    }

    @Override
    public KafkaPrincipal principal() {
        return authorization.principal().identity();
    }

    @Override
    public Authorization authorization() {
        return authorization;
    }

    @Override
    public int member() {
        return member;
    }

    @Override
    public String listenerName() {
        return "PLAINTEXT";
    }

    @Override
    public String connectionId() {
        return "test";
    }

    @Override
    public Executor executor() {
        return Runnable::run;
    }

    @Override
    public Timer.Task schedule(long delayMs, Runnable action) {
        return () -> { }; // time stands still
    }

    @Override
    public void reply(ApiMessage message) {
        response.complete(message);
    }

    @Override
    public void noReply() {
        response.complete(null);
    }

    @Override
    public void fail(Throwable error) {
        response.completeExceptionally(error);
    }

    @Override
    public void closeConnection() {
        fail(new DisconnectException());
    }

    @Override
    public void onClose(Runnable action) {
        // never closes
    }

    @Override
    public void onDisconnect(Runnable action) {
        // never closes
    }
}
