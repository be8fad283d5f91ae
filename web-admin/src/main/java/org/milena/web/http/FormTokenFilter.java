package org.milena.web.http;

import jakarta.faces.render.ResponseStateManager;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.milena.web.login.LoginFilter;
import org.milena.web.page.Display;
import org.milena.web.page.Texts;

/**
 * Refuses a logged-in user's form unless it has the token of that user's session, before any action runs. {@link PageWriter} puts the token into
 * the forms. The login form has none, because anonymous requests must not create sessions; it is protected by the check of the request's origin.
 */
public class FormTokenFilter extends HttpFilter {

    /** The colon keeps the field out of the links that {@code CurrentUrl} builds from a request's parameters. */
    static final String FIELD = "milena:token";

    private static final long serialVersionUID = 1L;

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain) throws IOException, ServletException {
        if (needsToken(request) && !hasToken(request)) {
            response.sendError(HttpServletResponse.SC_FORBIDDEN, Texts.ofLocale(Display.locale(request), "Errors", "form.token"));
        } else {
            chain.doFilter(request, response);
        }
    }

    /** Faces takes any request with a view state for a submitted form, whatever its method. */
    private static boolean needsToken(HttpServletRequest request) {
        return request.getRemoteUser() != null && !LoginFilter.isApi(request) && !LoginFilter.isLoginPage(request)
                && (request.getMethod().equals("POST") || request.getParameter(ResponseStateManager.VIEW_STATE_PARAM) != null);
    }

    private static boolean hasToken(HttpServletRequest request) {
        HttpSession session = request.getSession(false);
        String sent = request.getParameter(FIELD);
        return session != null && sent != null && MessageDigest.isEqual(bytes(sent), bytes(token(session)));
    }

    /** A hash of the secret session id: it does not reveal the id, changes with it, and is the same for concurrent requests. */
    static String token(HttpSession session) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes(FIELD + session.getId())));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256", e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
