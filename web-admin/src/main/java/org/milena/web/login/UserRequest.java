package org.milena.web.login;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.security.Principal;
import java.util.Arrays;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;

/** Wraps an authenticated request, so that pages, servlets and JAX-RS all see its user through the standard servlet methods. */
final class UserRequest extends HttpServletRequestWrapper {

    /** The request attribute that holds the {@link User}. */
    static final String ATTRIBUTE = User.class.getName();

    private final User user;

    UserRequest(HttpServletRequest request, User user) {
        super(request);
        this.user = user;
        request.setAttribute(ATTRIBUTE, user);
    }

    @Override
    public String getRemoteUser() {
        return user.name();
    }

    @Override
    public Principal getUserPrincipal() {
        return user::name;
    }

    /** @param role the name of a {@link Role}, ignoring case */
    @Override
    public boolean isUserInRole(String role) {
        return Arrays.stream(Role.values()).anyMatch(each -> each.name().equalsIgnoreCase(role) && user.role().includes(each));
    }
}
