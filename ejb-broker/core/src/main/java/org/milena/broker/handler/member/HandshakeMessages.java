package org.milena.broker.handler.member;

import static org.milena.protocol.schema.BrokerProofSchemas.CALLED;
import static org.milena.protocol.schema.BrokerProofSchemas.CALLER;
import static org.milena.protocol.schema.BrokerProofSchemas.CHALLENGE;
import static org.milena.protocol.schema.BrokerProofSchemas.CLUSTER;
import static org.milena.protocol.schema.BrokerProofSchemas.ERROR;
import static org.milena.protocol.schema.BrokerProofSchemas.PROOF;
import static org.milena.protocol.schema.BrokerProofSchemas.REQUEST;
import static org.milena.protocol.schema.BrokerProofSchemas.RESPONSE;

import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Struct;

/** Reads and writes the messages of ProveMembership, the handshake that authenticates a new connection between two brokers. */
public final class HandshakeMessages {

    private HandshakeMessages() {
    }

    /** A request of the caller, the broker that opened the connection. Its first request has only the challenge, and its second only the proof. */
    record Request(int caller, byte[] challenge, byte[] proof) {
    }

    /** The accepting broker's response. Challenge and proof are null in the response to the caller's proof, and in an error response. */
    public record Response(Errors error, String clusterId, int acceptor, byte[] challenge, byte[] proof) {
    }

    /** Builds the caller's first request, which carries its random challenge. {@code caller} is the caller's broker id. */
    public static Struct challengeRequest(int caller, byte[] challenge) {
        return request(caller, challenge, null);
    }

    /** Builds the caller's second request, which carries its {@linkplain MembershipHandshake#proof proof} that it knows the cluster secret. */
    public static Struct proofRequest(int caller, byte[] proof) {
        return request(caller, null, proof);
    }

    private static Struct request(int caller, byte[] challenge, byte[] proof) {
        return new Struct(REQUEST).set(CALLER.name, caller).set(CHALLENGE.name, buffer(challenge)).set(PROOF.name, buffer(proof));
    }

    static Request readRequest(Struct request) {
        return new Request(request.getInt(CALLER.name), bytes(request, CHALLENGE), bytes(request, PROOF));
    }

    /** Serializes a response. The field {@code CALLED} holds the id of the accepting broker. */
    static Struct response(Response response) {
        return new Struct(RESPONSE).set(ERROR.name, response.error().code()).set(CLUSTER.name, response.clusterId())
                .set(CALLED.name, response.acceptor()).set(CHALLENGE.name, buffer(response.challenge())).set(PROOF.name, buffer(response.proof()));
    }

    /** Parses a response. */
    public static Response response(Struct response) {
        return new Response(Errors.forCode(response.getShort(ERROR.name)), response.getString(CLUSTER.name), response.getInt(CALLED.name),
                bytes(response, CHALLENGE), bytes(response, PROOF));
    }

    private static ByteBuffer buffer(byte[] bytes) {
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }

    private static byte[] bytes(Struct struct, Field field) {
        ByteBuffer buffer = struct.getBytes(field.name);
        if (buffer == null) {
            return null;
        }
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }
}
