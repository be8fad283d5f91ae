package org.milena.web.login;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.NetworkListener;
import org.milena.broker.api.access.LoginRefusedException;
import org.milena.broker.api.access.SecurityConfiguration;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users;
import org.omnifaces.util.Faces;
import org.omnifaces.util.Messages;

/** The login page. It also shows the bootstrap servers, and whether the broker is ready. */
@Named
@RequestScoped
public class LoginPage {

    @EJB
    private Users users;

    @EJB
    private NetworkListener listener;

    @EJB
    private SecurityConfiguration security;

    @Inject
    private HttpServletRequest request;

    private String name;
    private String password;

    public boolean isReady() {
        return BrokerStatus.current().isStarted() && BrokerStatus.current().readiness().values().stream().allMatch(Check::up);
    }

    /** The advertised listeners, as a value for {@code bootstrap.servers}. */
    public String getBootstrap() {
        return String.join(",", listener.advertised());
    }

    public void login() {
        try {
            User user = users.login(name == null ? "" : name.strip(), password == null ? "" : password, request.getRemoteAddr());
            new LoginSession(user.name()).start(request);
            Faces.redirect(request.getContextPath() + returnPath());
        } catch (LoginRefusedException e) {
            Messages.addGlobalError("{0}", e.getMessage());
        }
    }

    /**
     * The URL that starts single sign-on; null if single sign-on is not configured. It uses the console's configured external URL, if there is one,
     * so that the cookie set at the start is sent to the host that receives the identity provider's callback.
     */
    public String getOidcUrl() {
        return security.oidc().map(oidc -> Objects.requireNonNullElse(oidc.consoleUrl(), request.getContextPath()) + OidcServlet.START + "?from="
                + URLEncoder.encode(returnPath(), StandardCharsets.UTF_8)).orElse(null);
    }

    /** Why single sign-on has just failed; otherwise null. */
    public String getOidcProblem() {
        return (String) request.getAttribute(OidcServlet.PROBLEM);
    }

    private String returnPath() {
        return ReturnPath.of(Faces.getRequestParameter("from"));
    }

    public String getName() {
        return name;
    }

    public void setName(String name) {
        this.name = name;
    }

    /** Always returns null, so that the password is never rendered back into the page. */
    public String getPassword() {
        return null;
    }

    public void setPassword(String password) {
        this.password = password;
    }
}
