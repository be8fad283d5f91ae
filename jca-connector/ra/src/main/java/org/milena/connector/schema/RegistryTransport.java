package org.milena.connector.schema;

import java.io.IOException;

/** Sends a request of Confluent's REST API to a registry. Thread-safe; {@code toString} names the registry without credentials. */
public interface RegistryTransport {

    /** An HTTP status and the JSON that came with it. */
    record Response(int status, String body) {
    }

    /**
     * @param path relative to the registry's URL, percent-encoded, with a leading slash
     * @param body JSON to POST, or null to GET
     */
    Response send(String path, String body) throws IOException;
}
