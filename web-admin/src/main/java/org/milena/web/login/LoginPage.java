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

/** The login page, which also shows whether the broker is ready and its bootstrap servers. */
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
            Faces.redirect(request.getContextPath() + target());
        } catch (LoginRefusedException e) {
            Messages.addGlobalError("{0}", e.getMessage());
        }
    }

    /** Where single sign-on starts; null if it is not configured. The external URL is used, so that the callback receives the login's cookie. */
    public String getOidcUrl() {
        return security.oidc().map(oidc -> Objects.requireNonNullElse(oidc.consoleUrl(), request.getContextPath()) + OidcServlet.START + "?from="
                + URLEncoder.encode(target(), StandardCharsets.UTF_8)).orElse(null);
    }

    /** Why single sign-on has just failed; otherwise null. */
    public String getOidcProblem() {
        return (String) request.getAttribute(OidcServlet.PROBLEM);
    }

    private String target() {
        return ReturnPath.of(Faces.getRequestParameter("from"));
    }

    public String getName() {
        return name;
    }

    public void setName(String name) {
        this.name = name;
    }

    public String getPassword() {
        return null;
    }

    public void setPassword(String password) {
        this.password = password;
    }
}
