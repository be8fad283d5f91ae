package org.milena.web.http;

import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Locale;
import java.util.Set;
import org.milena.web.login.ReturnPath;
import org.milena.web.page.Display;
import org.milena.web.page.Texts;

/** The page for every HTTP error. It does not use Faces, which may be what has failed, and it never shows an exception. */
@WebServlet("/error")
public class ErrorPage extends HttpServlet {

    /** The request attribute with the message of {@code sendError}. */
    static final String CAUSE = ErrorPage.class.getName() + ".cause";

    private static final long serialVersionUID = 1L;
    private static final String TEXTS = "Errors";
    private static final Set<Integer> EXPLAINED = Set.of(401, 403, 404, 409, 503);
    private static final String HTML = """
        <!DOCTYPE html>
        <html lang="%1$s"><head><meta charset="UTF-8"><meta name="viewport" content="width=device-width, initial-scale=1">
        <title>%4$s · Milena</title><link rel="icon" href="data:,">
        <link rel="stylesheet" href="%2$s/jakarta.faces.resource/milena.css.xhtml?ln=milena&amp;v=%9$d"></head>
        <body class="%3$s"><main class="front"><p class="soft">Milena · HTTP %5$d</p><h1>%4$s</h1>
        <div class="card"><p role="alert">%6$s</p><a id="back" class="button primary" href="%2$s%7$s">%8$s</a></div></main></body></html>
        """;

    /** Keeps browsers from using the style sheet of an earlier deployment. */
    private final long resourceVersion = System.currentTimeMillis();

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        int status = request.getAttribute(RequestDispatcher.ERROR_STATUS_CODE) instanceof Integer code ? code : HttpServletResponse.SC_NOT_FOUND;
        String kind = String.valueOf(EXPLAINED.contains(status) ? status : status / 100 * 100);
        Locale locale = Display.locale(request);
        // The application server's own message for a missing file is only its path.
        String cause = request.getAttribute(CAUSE) instanceof String message && !message.isBlank() && !message.startsWith("/") ? message
                : Texts.ofLocale(locale, TEXTS, kind + ".cause");
        String back = ReturnPath.referrer(request);
        ResponseFilter.setSecurityHeaders(response); // an exception resets the response
        response.setStatus(status);
        response.setContentType("text/html;charset=UTF-8");
        response.setHeader("Cache-Control", "no-store");
        response.getWriter().write(HTML.formatted(locale.getLanguage(), escape(request.getContextPath()), Display.scheme(request),
                Texts.ofLocale(locale, TEXTS, kind), status, escape(cause), escape(back),
                Texts.ofLocale(locale, TEXTS, back.equals(ReturnPath.HOME) ? "home" : "back"), resourceVersion));
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }
}
