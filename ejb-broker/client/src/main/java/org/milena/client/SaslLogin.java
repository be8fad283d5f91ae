package org.milena.client;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.milena.client.security.HandshakeException;
import org.milena.client.security.Mechanism;

/**
 * Logs the connections of one client in. The mechanism's steps run on another thread, one at a time, because hashing, a token endpoint and a KDC
 * respect neither the caller's deadline nor its interruption. Thread-safe.
 */
public final class SaslLogin {

    private static final int MAX_ROUNDS = 10;
    private static final int MAX_REASON_CHARS = 500;

    private final Mechanism mechanism;
    private final Executor threads;
    private final ReentrantLock stepping = new ReentrantLock();

    SaslLogin(Mechanism mechanism, Executor threads) {
        this.mechanism = mechanism;
        this.threads = threads;
    }

    /** Also sets the connection's lifetime, if the broker limits it (KIP-368). */
    void logIn(BrokerConnection broker, Deadline deadline) throws ClientException {
        handshake(broker, deadline);
        short version = broker.version(ApiKeys.SASL_AUTHENTICATE, 1, 2);
        Mechanism.Exchange exchange = mechanism.begin(broker.endpoint().host());
        byte[] message = step(broker, exchange, new byte[0], deadline);
        for (int round = 0; message != null; round++) {
            long sentNanos = System.nanoTime();
            SaslAuthenticateResponseData response = (SaslAuthenticateResponseData) broker.send(ApiKeys.SASL_AUTHENTICATE, version,
                    new SaslAuthenticateRequestData().setAuthBytes(message)).await(deadline);
            Errors error = Errors.forCode(response.errorCode());
            if (error != Errors.NONE || round == MAX_ROUNDS) {
                throw failed(broker, printable(response.errorMessage() == null ? error.toString() : response.errorMessage()) + ". "
                        + mechanism.remedy(), Errors.SASL_AUTHENTICATION_FAILED, null);
            }
            if (response.sessionLifetimeMs() > 0) {
                broker.expiresAfter(sentNanos, response.sessionLifetimeMs());
            }
            message = step(broker, exchange, response.authBytes(), deadline);
        }
    }

    private void handshake(BrokerConnection broker, Deadline deadline) throws ClientException {
        SaslHandshakeResponseData response = (SaslHandshakeResponseData) broker.send(ApiKeys.SASL_HANDSHAKE,
                broker.version(ApiKeys.SASL_HANDSHAKE, 1, 1), new SaslHandshakeRequestData().setMechanism(mechanism.name())).await(deadline);
        Errors error = Errors.forCode(response.errorCode());
        if (error == Errors.UNSUPPORTED_SASL_MECHANISM) {
            throw failed(broker, "The mechanism is not enabled on this listener. Set sasl.mechanism to one of "
                    + printable(response.mechanisms().toString()), error, null);
        }
        if (error != Errors.NONE) {
            throw failed(broker, "The listener does not use SASL. Use another listener, or set security.protocol to SSL or PLAINTEXT", error, null);
        }
    }

    private byte[] step(BrokerConnection broker, Mechanism.Exchange exchange, byte[] challenge, Deadline deadline) throws ClientException {
        FutureTask<byte[]> step = new FutureTask<>(() -> {
            stepping.lockInterruptibly();
            try {
                return exchange.respond(challenge);
            } finally {
                stepping.unlock();
            }
        });
        try {
            threads.execute(() -> {
                step.run();
                Thread.interrupted(); // a cancellation must not reach the thread's next task
            });
            return step.get(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            String reason = cause instanceof HandshakeException ? cause.getMessage() : cause.toString();
            throw failed(broker, reason, Errors.SASL_AUTHENTICATION_FAILED, cause);
        } catch (TimeoutException | RejectedExecutionException e) {
            throw ClientException.loginPending("The " + mechanism.name() + " credentials for " + broker.endpoint() + " are not ready yet", e);
        } catch (InterruptedException e) {
            throw ClientException.interrupted(e);
        } finally {
            step.cancel(true); // frees a thread that waits for the lock; a running step still fills the mechanism's cache
        }
    }

    private ClientException failed(BrokerConnection broker, String reason, Errors error, Throwable cause) {
        return ClientException.notAuthenticated("The " + mechanism.name() + " login at " + broker.endpoint() + " failed: " + reason, error, cause);
    }

    private static String printable(String text) {
        return text.substring(0, Math.min(text.length(), MAX_REASON_CHARS)).replaceAll("\\p{Cntrl}", " ").replaceFirst("\\.$", "");
    }
}
