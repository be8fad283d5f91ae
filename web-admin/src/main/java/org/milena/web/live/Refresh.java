package org.milena.web.live;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Detects background requests, which the console's scripts mark with the header {@code X-Milena-Refresh}. An open page sends them to update its
 * content, or to preview a form's input. For such a request, the page template saves no Faces view state, and leaves the session's pending
 * success messages for the next page that the user opens.
 */
@Named
@RequestScoped
public class Refresh {

    @Inject
    private HttpServletRequest request;

    /** Whether the current request is a background request, as opposed to a page load or form submission by the user. */
    public boolean isAsked() {
        return request.getHeader("X-Milena-Refresh") != null;
    }
}
