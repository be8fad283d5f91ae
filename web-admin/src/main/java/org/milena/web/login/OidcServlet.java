package org.milena.web.login;

import jakarta.ejb.EJB;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.milena.broker.api.access.LoginRefusedException;
import org.milena.broker.api.access.OidcSettings;
import org.milena.broker.api.access.SecurityConfiguration;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.operation.OperationException;
import org.milena.common.LogThrottle;
import org.milena.web.oidc.OidcClient;
import org.milena.web.oidc.OidcClient.Identity;
import org.milena.web.oidc.OidcException;
import org.milena.web.oidc.PendingLogin;

/**
 * Single sign-on: sends the browser to the identity provider, and starts a session when it returns. Every failure leads to the login page, which
 * shows the cause and still accepts passwords.
 *
 * <p>The session cookie is {@code CrossSiteCheck=Strict} and does not come back with the provider's redirect, so the pending login has a {@code Lax}
 * cookie of its own, which only the callback receives.
 */
@WebServlet({OidcServlet.START, OidcClient.CALLBACK})
public class OidcServlet extends HttpServlet {

    static final String START = "/login/oidc";
    /** The request attribute with the cause of a failed login. */
    static final String PROBLEM = OidcServlet.class.getName() + ".problem";

    private static final long serialVersionUID = 1L;
    private static final Logger LOG = System.getLogger(OidcServlet.class.getName());
    private static final String COOKIE = "milena-oidc";
    private static final Duration COOKIE_LIFETIME = Duration.ofMinutes(10);
    private static final LogThrottle WARNINGS = new LogThrottle(Duration.ofMinutes(1));

    @EJB
    private transient SecurityConfiguration configuration;

    @EJB
    private transient Users users;

    /** Both are null if single sign-on is not configured. */
    private transient OidcSettings settings;
    private transient OidcClient client;

    @Override
    public void init() {
        settings = configuration.oidc().orElse(null);
        client = settings == null ? null : new OidcClient(settings);
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException, ServletException {
        if (client == null) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND, "Single sign-on is not configured.");
            return;
        }
        response.setHeader("Cache-Control", "no-store");
        boolean starting = request.getServletPath().equals(START);
        PendingLogin login = starting ? PendingLogin.start(ReturnPath.of(request.getParameter("from"))) : pendingLogin(request);
        String target = ReturnPath.of(login == null ? null : login.target());
        try {
            if (starting) {
                URI provider = client.authorizationUrl(login, consoleUrl(request));
                setCookie(request, response, login.encode(), COOKIE_LIFETIME);
                response.sendRedirect(provider.toASCIIString());
            } else {
                complete(login, request, response);
                OnwardPage.send(response, request.getContextPath() + target);
            }
        } catch (OidcException | LoginRefusedException | OperationException e) {
            boolean outage = e instanceof OperationException || e instanceof OidcException failed && failed.isProviderFailure();
            if (outage) {
                warn(e.getMessage());
            }
            response.setStatus(outage ? HttpServletResponse.SC_SERVICE_UNAVAILABLE : HttpServletResponse.SC_FORBIDDEN);
            request.setAttribute(PROBLEM, e.getMessage());
            request.getRequestDispatcher("/login?from=" + URLEncoder.encode(target, StandardCharsets.UTF_8)).forward(request, response);
        }
    }

    private void complete(PendingLogin login, HttpServletRequest request, HttpServletResponse response) throws OidcException, LoginRefusedException {
        if (login != null && login.hasState(request.getParameter("state"))) {
            setCookie(request, response, "", Duration.ZERO);
        }
        Identity identity = client.complete(login, request::getParameter, consoleUrl(request));
        User user;
        try {
            user = users.loginByOidc(identity.person(), identity.name(), identity.groups().orElse(Set.of()), request.getRemoteAddr());
        } catch (LoginRefusedException e) {
            throw identity.groups().isPresent() ? e : new LoginRefusedException("The identity provider sent no claim " + settings.groupsClaim()
                    + " (see milena.login.oidc.groups.claim). " + e.getMessage(), e.getWait());
        }
        LoginSession.byOidc(user.name(), identity.logoutUrl()).start(request);
    }

    /** Null if the request has none. */
    private static PendingLogin pendingLogin(HttpServletRequest request) {
        return Stream.of(request.getCookies() == null ? new Cookie[0] : request.getCookies()).filter(cookie -> cookie.getName().equals(COOKIE))
                .flatMap(cookie -> PendingLogin.decode(cookie.getValue()).stream()).findFirst().orElse(null);
    }

    /** Writes the header itself, because the servers differ in how they set {@code CrossSiteCheck}. */
    private void setCookie(HttpServletRequest request, HttpServletResponse response, String value, Duration lifetime) {
        URI callback = URI.create(consoleUrl(request) + OidcClient.CALLBACK);
        response.addHeader("Set-Cookie", COOKIE + "=" + value + "; Path=" + callback.getRawPath() + "; Max-Age=" + lifetime.toSeconds()
                + "; HttpOnly; SameSite=Lax" + (callback.getScheme().equals("https") ? "; Secure" : ""));
    }

    /** A forged Host header achieves nothing: the provider accepts only registered redirect URIs. */
    private String consoleUrl(HttpServletRequest request) {
        return settings.consoleUrl() != null ? settings.consoleUrl() : PublicAddress.consoleUrl(request);
    }

    /** Rate-limited, because unauthenticated requests cause it. */
    private void warn(String message) {
        if (WARNINGS.tryAcquire(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()))) {
            LOG.log(Level.WARNING, "A login to the console failed. {0}", message.replaceAll("\\p{Cntrl}", " "));
        }
    }
}
