package org.milena.web.security.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.milena.broker.api.security.Acl;
import org.milena.web.page.InputException;

/** A button names exactly one ACL. */
class AclButtonsTest {

    @Test
    void aValueKeepsEveryCharacter() {
        Acl acl = Acl.allow("user: a,b+%\r\n하늘", Acl.Operation.READ, Acl.ResourceType.GROUP, Acl.PatternType.PREFIXED, "");
        assertThat(AclButtons.parse(new AclButtons().value(acl))).isEqualTo(acl);
        assertThatThrownBy(() -> AclButtons.parse("a,b")).isInstanceOf(InputException.class);
    }
}
