package org.milena.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.operation.Caller;
import org.milena.web.Beans;
import org.milena.web.login.CurrentUser;
import org.milena.web.rest.view.UserView;

class UserResourceTest {

    private static final User AT_LOGIN = new User("kim", Role.ADMINISTRATOR, List.of(), List.of(), false);
    private static final User UPDATED = new User("kim", Role.OPERATOR, List.of("shop."), List.of(), false);

    /** The response to a PUT is the result of {@link UserResource#get} in the request that changed the user. */
    @Test
    void theCallersOwnAccountIsReturnedAsItIsStored() throws Exception {
        UserResource resource = new UserResource();
        Beans.inject(resource, "users", Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Users.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "find" -> Optional.of(UPDATED);
                    case "loginMethods" -> new Users.LoginMethods(List.of(), false);
                    case "oidcIdentity" -> Optional.empty();
                    default -> throw new UnsupportedOperationException(method.getName());
                }));
        Beans.inject(resource, "me", new CurrentUser() {
            @Override
            public User getUser() {
                return AT_LOGIN;
            }

            @Override
            public Caller caller() {
                return new Caller("kim", Caller.Origin.REST, null);
            }
        });

        assertThat(resource.get("kim")).returns(Role.OPERATOR, UserView::role).returns(List.of("shop."), UserView::topics);
    }
}
