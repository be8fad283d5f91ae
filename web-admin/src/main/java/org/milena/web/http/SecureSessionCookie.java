package org.milena.web.http;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import org.milena.web.login.PublicAddress;

/**
 * Adds {@code Secure} to the session cookie over HTTPS. WildFly omits it, and so does any server behind a TLS proxy. The cookie is set again
 * in the first request that returns it, normally the redirect after the login: only then is its value known, to which the server may add a route.
 */
final class SecureSessionCookie {

    /** The session attribute with the value that was last set. */
    private static final String SECURED = SecureSessionCookie.class.getName();

    private SecureSessionCookie() {
    }

    static void setIfNeeded(HttpServletRequest request, HttpServletResponse response) {
        HttpSession session = PublicAddress.isHttps(request) ? request.getSession(false) : null;
        if (session == null || request.getCookies() == null) {
            return;
        }
        for (Cookie cookie : request.getCookies()) {
            if (cookie.getValue().startsWith(session.getId()) && !cookie.getValue().equals(session.getAttribute(SECURED))) {
                session.setAttribute(SECURED, cookie.getValue());
                String path = request.getContextPath().isEmpty() ? "/" : request.getContextPath();
                response.addHeader("Set-Cookie", cookie.getName() + "=" + cookie.getValue() + "; Path=" + path
                        + "; Secure; HttpOnly; SameSite=Strict");
            }
        }
    }
}
