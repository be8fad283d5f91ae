package org.milena.web.login;

import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.util.Set;

/** Detects cross-site requests by the headers {@code Sec-Fetch-Site} and {@code Origin}. Browsers set these headers, and a page cannot forge them. */
final class SameSite {

    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    private SameSite() {
    }

    /**
     * Returns false for a cross-site request that can modify something or that opens a WebSocket. Browsers send at least one of the two headers with
     * such requests. A request with neither is accepted: it comes from a client such as curl, which does not have a browser's session cookie.
     */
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
