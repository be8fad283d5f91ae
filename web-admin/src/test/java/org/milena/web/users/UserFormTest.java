package org.milena.web.users;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;

/** Which prefixes the form refuses. */
class UserFormTest {

    private static User user(String topic, String group) {
        return new User("anna", Role.READER, List.of(topic), List.of(group), false);
    }

    @Test
    void aListOrAPatternIsRefusedUnlessItIsAlreadyStored() {
        assertThat(UserForm.mistakenPrefix(user("a, b", "g"), null)).hasValue("a, b");
        assertThat(UserForm.mistakenPrefix(user("c*", "g"), user("c", "g"))).hasValue("c*");
        assertThat(UserForm.mistakenPrefix(user("c", "g*"), null)).hasValue("g*");
        assertThat(UserForm.mistakenPrefix(user("orders.", "sales, north"), null)).isEmpty();
        assertThat(UserForm.mistakenPrefix(user("c*", "g*"), user("c*", "g*"))).isEmpty();
    }
}
