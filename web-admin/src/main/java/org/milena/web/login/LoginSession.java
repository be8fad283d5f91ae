package org.milena.web.login;

import jakarta.servlet.http.HttpServletRequest;
import java.io.Serializable;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users;

/**
 * A console login, stored in the HTTP session. It expires after 30 minutes without user activity, after 12 hours in any case, and when the user's
 * password changes.
 */
final class LoginSession implements Serializable {

    static final String ATTRIBUTE = LoginSession.class.getName();

    private static final long serialVersionUID = 1L;
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(30);
    private static final Duration MAX_LIFETIME = Duration.ofHours(12);

    private final String user;
    private final boolean oidc;
    private final URI logoutUrl;
    private final Instant began = Instant.now();
    /** The time of the last user activity. */
    private volatile Instant used = began;

    /** Creates the session of a user who logged in with a password. */
    LoginSession(String user) {
        this(user, false, null);
    }

    private LoginSession(String user, boolean oidc, URI logoutUrl) {
        this.user = user;
        this.oidc = oidc;
        this.logoutUrl = logoutUrl;
    }

    /** @param logoutUrl ends the session at the identity provider; may be null */
    static LoginSession byOidc(String user, URI logoutUrl) {
        return new LoginSession(user, true, logoutUrl);
    }

    /** Stores this login in a new HTTP session, so that a session id known before the login is worthless. */
    void start(HttpServletRequest request) {
        if (request.getSession(false) != null) {
            request.getSession().invalidate();
        }
        request.getSession(true).setAttribute(ATTRIBUTE, this);
    }

    /**
     * Whether the stored user is of the same kind as this login: a password login needs a local user, and an OIDC login needs a single sign-on user
     * ({@link User#company}). A session therefore never passes to a user of the other kind who has the same name.
     */
    boolean isValidFor(User stored) {
        return stored.company() == oidc;
    }

    Optional<URI> logoutUrl() {
        return Optional.ofNullable(logoutUrl);
    }

    String user() {
        return user;
    }

    /**
     * Returns whether the login has expired. If it has not, the request is recorded as user activity.
     *
     * @param isRefresh whether the request is a page's automatic refresh, which does not count as activity
     */
    boolean checkExpired(Users users, boolean isRefresh) {
        Instant now = Instant.now();
        if (now.isAfter(used.plus(IDLE_TIMEOUT)) || now.isAfter(began.plus(MAX_LIFETIME))
                || began.isBefore(users.passwordChangedAt(user))) {
            return true;
        }
        if (!isRefresh) {
            used = now;
        }
        return false;
    }
}
