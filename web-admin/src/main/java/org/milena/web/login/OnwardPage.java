package org.milena.web.login;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/**
 * A page that immediately navigates to another one, where an HTTP redirect would not work. A redirect that continues a navigation from the identity
 * provider lacks the {@code CrossSiteCheck=Strict} session cookie, and the content security policy forbids redirecting a form to the provider.
 */
final class OnwardPage {

    private static final String HTML = """
        <!DOCTYPE html>
        <html lang="en"><head><meta charset="UTF-8"><meta name="color-scheme" content="light dark"><title>Milena</title>
        <meta http-equiv="refresh" content="0;url=%1$s"></head><body><a href="%1$s">Continue</a></body></html>
        """;

    private OnwardPage() {
    }

    static void send(HttpServletResponse response, String url) throws IOException {
        response.setContentType("text/html;charset=UTF-8");
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("Referrer-Policy", "no-referrer");
        response.setHeader("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");
        response.getWriter().write(HTML.formatted(url.replace("&", "&amp;").replace("\"", "&quot;").replace("<", "&lt;")));
    }
}
