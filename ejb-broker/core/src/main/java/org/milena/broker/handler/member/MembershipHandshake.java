package org.milena.broker.handler.member;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The parameters of the mutual challenge-response authentication between two brokers on a new connection. Each side proves that it knows the cluster
 * secret with an HMAC over all parameters and its own {@link Side}, so a proof cannot be replayed in another handshake or in the other direction.
 *
 * @param clusterId           the cluster that both brokers claim to belong to
 * @param caller              the id of the broker that opened the connection
 * @param acceptor            the id of the broker that accepted the connection
 * @param callerChallenge     {@value #CHALLENGE_BYTES} random bytes that the caller generated for this handshake
 * @param acceptorChallenge   {@value #CHALLENGE_BYTES} random bytes that the acceptor generated for this handshake
 * @param acceptorFingerprint the fingerprint of the acceptor's certificate if the connection is encrypted, else null. It binds the proofs to the TLS
 *                            connection, so that a proof intercepted on a plaintext connection is not valid on it
 */
public record MembershipHandshake(String clusterId, int caller, int acceptor, byte[] callerChallenge, byte[] acceptorChallenge,
                                  String acceptorFingerprint) {

    /** Long enough that a challenge never repeats. */
    public static final int CHALLENGE_BYTES = 32;

    private static final String ALGORITHM = "HmacSHA256";
    private static final SecureRandom RANDOM = new SecureRandom();

    /** The party that gives a proof. The constant's name is part of the HMAC input, so it must not change. */
    public enum Side {
        /** The broker that opened the connection. */
        CALLER,
        /** The broker that accepted the connection. */
        CALLED,
        /**
         * A broker that opened the connection on behalf of an application in its application server. The connection then has the rights of an
         * application, and not those of a broker.
         */
        RELAY
    }

    public static byte[] newChallenge() {
        byte[] challenge = new byte[CHALLENGE_BYTES];
        RANDOM.nextBytes(challenge);
        return challenge;
    }

    /** Computes the HMAC with which a side proves that it knows the secret. */
    public byte[] proof(Side side, byte[] secret) {
        byte[] cluster = clusterId.getBytes(StandardCharsets.UTF_8);
        byte[] sideName = side.name().getBytes(StandardCharsets.US_ASCII);
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret, ALGORITHM));
            for (byte[] part : new byte[][] {sideName, cluster, intBytes(caller), intBytes(acceptor), callerChallenge, acceptorChallenge}) {
                mac.update(intBytes(part.length)); // the length prefix keeps different handshakes from having the same input
                mac.update(part);
            }
            if (acceptorFingerprint != null) {
                mac.update(acceptorFingerprint.getBytes(StandardCharsets.US_ASCII));
            }
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This JVM lacks " + ALGORITHM, e);
        }
    }

    /** Verifies a proof in constant time. */
    public boolean verify(Side side, byte[] secret, byte[] proof) {
        return MessageDigest.isEqual(proof(side, secret), proof);
    }

    private static byte[] intBytes(int value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
    }
}
