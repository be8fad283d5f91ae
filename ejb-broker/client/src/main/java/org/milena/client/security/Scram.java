package org.milena.client.security;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Map;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;

/** SCRAM (RFC 5802) with Kafka's messages. Unlike Kafka's client it keeps the salted password, which takes 0.6 s at 210,000 iterations. */
final class Scram {

    /** Bounds the CPU time that an unverified server can demand. */
    private static final int MAX_ITERATIONS = 2_000_000;

    private final ScramMechanism mechanism;
    private final String user;
    private final String password;
    private ServerFirstMessage saltedFor;
    private byte[] saltedPassword;

    Scram(ScramMechanism mechanism, String user, String password) {
        this.mechanism = mechanism;
        this.user = user;
        this.password = password;
    }

    Mechanism.Exchange begin() {
        return new Login();
    }

    /** Returns the same array for as long as the server sends the same salt and iterations. */
    byte[] saltedPassword(ScramFormatter formatter, ServerFirstMessage server) throws GeneralSecurityException {
        if (saltedFor == null || saltedFor.iterations() != server.iterations() || !Arrays.equals(saltedFor.salt(), server.salt())) {
            saltedPassword = formatter.saltedPassword(password, server.salt(), server.iterations());
            saltedFor = server;
        }
        return saltedPassword;
    }

    /** The three steps of one login. */
    private final class Login implements Mechanism.Exchange {

        private ScramFormatter formatter;
        private ClientFirstMessage first;
        private byte[] serverSignature;

        @Override
        public byte[] respond(byte[] challenge) throws HandshakeException {
            try {
                if (first == null) {
                    formatter = new ScramFormatter(mechanism);
                    first = new ClientFirstMessage(ScramFormatter.saslName(user), formatter.secureRandomString(), Map.of());
                    return first.toBytes();
                }
                if (serverSignature == null) {
                    return prove(new ServerFirstMessage(challenge));
                }
                if (!MessageDigest.isEqual(serverSignature, new ServerFinalMessage(challenge).serverSignature())) {
                    throw new HandshakeException("The server's signature is wrong, so it does not know the password. Check the broker's address");
                }
                return null;
            } catch (SaslException | GeneralSecurityException | IllegalArgumentException e) {
                throw new HandshakeException("The server's SCRAM message is invalid. Check the broker's address", e);
            }
        }

        private byte[] prove(ServerFirstMessage server) throws HandshakeException, GeneralSecurityException {
            if (!server.nonce().startsWith(first.nonce())) {
                throw new HandshakeException("The server's nonce belongs to another login. Check the broker's address");
            }
            if (server.iterations() < mechanism.minIterations() || server.iterations() > MAX_ITERATIONS) {
                throw new HandshakeException("The server demands " + server.iterations() + " iterations. Give the user a credential with "
                        + mechanism.minIterations() + " to " + MAX_ITERATIONS);
            }
            byte[] salted = saltedPassword(formatter, server);
            ClientFinalMessage last = new ClientFinalMessage(first.gs2Header().getBytes(StandardCharsets.UTF_8), server.nonce());
            last.proof(formatter.clientProof(salted, first, server, last));
            serverSignature = formatter.serverSignature(formatter.serverKey(salted), first, server, last);
            return last.toBytes();
        }
    }
}
