package org.milena.registry.rest;

import java.io.InputStream;
import org.milena.broker.api.operation.Caller;

/**
 * An authenticated HTTP request.
 *
 * @param rawPath     the path below the registry's URL, still percent-encoded, because a subject may contain a slash
 * @param rawQuery    null if there is none
 * @param contentType null if there is none
 */
public record Request(Caller caller, String method, String rawPath, String rawQuery, String contentType, InputStream body) {
}
