package org.milena.web.login;

import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.util.Set;

/** Detects cross-site requests by the headers that browsers add, and that a page of another site cannot set. */
final class SameSite {

    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    private SameSite() {
    }

    /** Browsers send {@code Sec-Fetch-Site} or {@code Origin} with every unsafe request. Scripts send neither, and have no user's cookies. */
    static boolean accepts(HttpServletRequest request) {
        if (SAFE_METHODS.contains(request.getMethod()) && request.getHeader("Upgrade") == null) {
            return true;
        }
        String site = request.getHeader("Sec-Fetch-Site");
        if (site != null) {
            return site.equals("same-origin") || site.equals("none");
        }
        String origin = request.getHeader("Origin");
        return origin == null || host(origin).equals(request.getHeader("Host"))
                || PublicAddress.forwardedHost(request::getHeader).filter(host(origin)::equals).isPresent();
    }

    private static String host(String origin) {
        try {
            return String.valueOf(URI.create(origin).getRawAuthority());
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
