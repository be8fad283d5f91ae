package org.milena.web.login;

import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.util.Set;

/**
 * Protects against cross-site request forgery. A request from a page of another origin is recognized by the headers {@code Sec-Fetch-Site} and
 * {@code Origin}, which browsers set and a page cannot forge. This check is independent of the {@code CrossSiteCheck} attribute of the session
 * cookie.
 */
final class CrossSiteCheck {

    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    private CrossSiteCheck() {
    }

    /**
     * Returns whether the request may proceed. GET, HEAD and OPTIONS requests always may, unless they upgrade the connection, as for a WebSocket.
     * Any other request must come from the console's own origin, or directly from the user ({@code Sec-Fetch-Site: none}).
     *
     * <p>Browsers send at least one of the two headers with those other requests. A request with neither header is therefore accepted: it comes from
     * a client such as curl, which does not have a browser's session cookie.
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
        return origin == null || hostAndPort(origin).equals(request.getHeader("Host"))
                || PublicAddress.forwardedHost(request::getHeader).filter(hostAndPort(origin)::equals).isPresent();
    }

    private static String hostAndPort(String origin) {
        try {
            return String.valueOf(URI.create(origin).getRawAuthority());
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
