package org.milena.common.http;

import java.time.Duration;

/**
 * The limits of one request.
 *
 * @param connectTimeout for the TCP connection
 * @param readTimeout    how long the server may send nothing
 * @param maxBodyBytes   a larger response is an error, and is never truncated
 */
public record HttpLimits(Duration connectTimeout, Duration readTimeout, int maxBodyBytes) {

    /** The time from the start of a request to the end of its response, however slowly the server reads or writes. */
    Duration totalTimeout() {
        return connectTimeout.plus(readTimeout);
    }
}
