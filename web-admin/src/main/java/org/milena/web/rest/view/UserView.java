package org.milena.web.rest.view;

import java.util.List;
import java.util.Optional;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users.LoginMethods;

/**
 * A user of the console and of this interface.
 *
 * @param topics     only topics whose names begin with one of these; all when there is none
 * @param groups     likewise for consumer groups
 * @param company    logged in by a proxy, without a password here
 * @param mechanisms the SASL mechanisms for which the user has a credential
 * @param linked     whether external logins of the same name have the user's role
 * @param identity   empty unless the user is bound to a single sign-on identity
 */
public record UserView(String name, Role role, List<String> topics, List<String> groups, boolean company, List<String> mechanisms,
                       boolean linked, Optional<IdentityView> identity) {

    public static UserView of(User user, LoginMethods methods, Optional<IdentityView> identity) {
        return new UserView(user.name(), user.role(), user.topics(), user.groups(), user.company(), methods.mechanisms(), methods.linked(), identity);
    }
}
