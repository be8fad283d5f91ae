package org.milena.sql.rest;

import java.util.List;
import java.util.Map;
import org.milena.service.Caller;

/**
 * An authenticated HTTP request.
 *
 * @param path      the decoded path below {@code /api/v1}, with a leading slash
 * @param sqlBody   whether the body is {@code application/sql}
 * @param accept    the {@code Accept} header, or empty
 */
public record Request(Caller caller, String method, String path, Map<String, List<String>> parameters, byte[] body,
                      boolean sqlBody, String accept) {

    public static final int MAX_BODY_BYTES = 256 << 10;
}
