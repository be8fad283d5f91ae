package org.milena.web.reference;

import java.util.List;
import org.milena.broker.api.access.Role;

/**
 * An operation of the REST API.
 *
 * @param description empty if there is only a summary
 * @param role        the role that the caller needs
 * @param parameters  the query parameters
 * @param body        the fields of the request body
 * @param answer      the fields of the response body
 * @param examplePath     an example path, with its query parameters
 * @param exampleBody     an example request body; empty if the operation takes none
 */
public record Operation(String id, String method, String path, String summary, String description, Role role, List<Field> parameters,
                        List<Field> body, List<Field> answer, String examplePath, String exampleBody) {

    /** Returns a curl command for the example request. The command expects a token in {@code $TOKEN}. */
    public String command(String baseUrl) {
        return "curl -H \"Authorization: Bearer $TOKEN\""
                + (method.equals("GET") || method.equals("POST") && !exampleBody.isEmpty() ? "" : " -X " + method)
                + (exampleBody.isEmpty() ? "" : " -H 'Content-Type: application/json' \\\n  -d '" + exampleBody + "'") + " \\\n  '" + baseUrl
                + examplePath + "'";
    }
}
