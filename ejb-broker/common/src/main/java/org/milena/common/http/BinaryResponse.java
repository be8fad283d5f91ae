package org.milena.common.http;

import java.util.Map;

/**
 * A complete response with any status, whose body is not text.
 *
 * @param headers by their names in lower case
 */
public record BinaryResponse(int status, Map<String, String> headers, byte[] body) {

    /** Omits the headers and the body. */
    @Override
    public String toString() {
        return "HTTP " + status;
    }
}
