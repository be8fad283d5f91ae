/**
 * The REST API at {@code /api/v1}, which offers the broker's operations to scripts and CI jobs; start reading at
 * {@link org.milena.web.rest.TopicResource}. The request and response bodies are in the {@code view} package, and every method is described in
 * {@code openapi.json}, which a test compares with the classes. The login filter authenticates the caller, and the broker authorizes each operation.
 */
package org.milena.web.rest;
