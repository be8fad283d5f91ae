package org.milena.common.http;

/**
 * A complete response with any status.
 *
 * @param contentType null if the server sent none
 * @param body        decoded as UTF-8; empty if there is none
 */
public record HttpResponse(int status, String contentType, String body) {

    public boolean isSuccess() {
        return status / 100 == 2;
    }

    /** Omits the body, which may contain a token. */
    @Override
    public String toString() {
        return "HTTP " + status;
    }
}
