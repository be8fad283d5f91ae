package org.milena.jms.message;

/**
 * A body as a record holds it. Its arrays are never changed, so messages and records share them.
 *
 * @param value null for a null text or object, and for no body
 * @param types the header {@value org.milena.protocol.jms.JmsHeaders#BODY_TYPES}, or null
 */
record EncodedBody(BodyKind kind, byte[] value, byte[] types) {
}
