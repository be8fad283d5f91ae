package org.milena.web.login;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Instant;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.security.AclOperations;

/** The user of the current request. Pages refer to this bean as {@code #{me}}. Java code passes {@link #caller} to the broker's operations. */
@Named("me")
@RequestScoped
public class CurrentUser {

    /** The request attribute that holds {@link #loginExpiry}. */
    static final String LOGIN_EXPIRY = CurrentUser.class.getName() + ".loginExpiry";

    @Inject
    private HttpServletRequest request;
    @EJB
    private AclOperations acls;

    /** Returns null if nobody is logged in. {@link #getName} and the role checks require a logged-in user. */
    public User getUser() {
        return (User) request.getAttribute(UserRequest.ATTRIBUTE);
    }

    public boolean isLoggedIn() {
        return getUser() != null;
    }

    public String getName() {
        return getUser().name();
    }

    /** Whether the user may read messages. */
    public boolean isReader() {
        return getUser().role().includes(Role.READER);
    }

    /** Whether the user may change topics, groups and transactions. */
    public boolean isOperator() {
        return getUser().role().includes(Role.OPERATOR);
    }

    /** Whether the user may change brokers and users. */
    public boolean isAdministrator() {
        return getUser().role().includes(Role.ADMINISTRATOR);
    }

    /** The filter that restricts lists to the topics and groups that the user may see. */
    public NameLimits limits() {
        return acls.visibleNames(caller());
    }

    /** Whether topics and groups may be hidden from the user, either by ACLs or by the name prefixes to which the account is restricted. */
    public boolean isLimited() {
        return limits() != NameLimits.NONE;
    }

    /** Starts a new login session with a new id. Call this after changing the user's own password, because that ends all earlier sessions. */
    public void stayLoggedIn() {
        request.changeSessionId();
        request.getSession().setAttribute(LoginSession.ATTRIBUTE, new LoginSession(getName()));
    }

    /** When the token of this request expires; null for a permanent token and for other credentials. */
    public Instant loginExpiry() {
        return (Instant) request.getAttribute(LOGIN_EXPIRY);
    }

    /** The principal, origin and client address to pass to the broker's operations. */
    public Caller caller() {
        return new Caller(isLoggedIn() ? getName() : Caller.ANONYMOUS, LoginFilter.isApi(request) ? Caller.Origin.REST : Caller.Origin.CONSOLE,
                request.getRemoteAddr());
    }
}
