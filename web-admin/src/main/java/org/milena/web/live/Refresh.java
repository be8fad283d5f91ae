package org.milena.web.live;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;

/** Detects the request with which an open page refreshes its live parts. Such a request needs no view state and does not consume pending notices. */
@Named
@RequestScoped
public class Refresh {

    @Inject
    private HttpServletRequest request;

    /** Whether the current request is an automatic refresh. */
    public boolean isAsked() {
        return request.getHeader("X-Milena-Refresh") != null;
    }
}
