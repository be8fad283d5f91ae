package org.milena.broker.handler;

import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

/** A private API with its handler. */
public record PrivateApi(PrivateApiKey key, RequestHandler<StructMessage> handler) {
}
