package org.apache.kafka.connect.runtime.rest;

/**
 * Replaces Kafka's web server, which cannot be loaded without Jetty's server and Jersey. Kafka's {@code Worker} reads a timeout from this class when
 * it changes offsets or fences the tasks of a source. {@code LinkageIT} fails if a Kafka upgrade needs more of it.
 */
public final class RestServer {
    public static final long DEFAULT_REST_REQUEST_TIMEOUT_MS = 90_000;
    public static final long DEFAULT_HEALTH_CHECK_TIMEOUT_MS = 10_000;

    private RestServer() {
    }
}
