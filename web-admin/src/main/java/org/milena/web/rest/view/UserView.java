package org.milena.web.rest.view;

import java.util.List;
import java.util.Optional;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users.LoginMethods;

/**
 * A user of the console, the REST API and the Kafka listeners.
 *
 * @param topics     the prefixes of the topics that the user may access; empty for all topics
 * @param groups     consumer group prefixes, with the same rules
 * @param company    whether this is a single sign-on user, whom a trusted proxy or an OIDC provider authenticates; such a user has no local password
 * @param mechanisms the SASL mechanisms for which the user has a credential
 * @param linked     whether a certificate, JWT, Kerberos or JAAS login with the same name receives this user's role and prefixes
 * @param identity   empty unless the user is bound to a single sign-on identity
 */
public record UserView(String name, Role role, List<String> topics, List<String> groups, boolean company, List<String> mechanisms,
                       boolean linked, Optional<IdentityView> identity) {

    public static UserView of(User user, LoginMethods methods, Optional<IdentityView> identity) {
        return new UserView(user.name(), user.role(), user.topics(), user.groups(), user.company(), methods.mechanisms(), methods.linked(), identity);
    }
}
