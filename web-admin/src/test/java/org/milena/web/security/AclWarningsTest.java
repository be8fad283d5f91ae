package org.milena.web.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.api.security.Acl;

/** Which ACLs get a warning. */
class AclWarningsTest {

    @ParameterizedTest
    @CsvSource({"User:a,*,READ,TOPIC,LITERAL,*,", "User:*,10.0.0.0/8,ALL,GROUP,PREFIXED,my group,", "User:a,*,ALTER,CLUSTER,LITERAL,kafka-cluster,",
        "user:a,*,READ,TOPIC,LITERAL,t,begins with User:", "User:app-*,*,READ,TOPIC,LITERAL,t,only in User:*",
        "User: a,*,READ,TOPIC,LITERAL,t,with a space",
        "User:a,shop,READ,TOPIC,LITERAL,t,IP address", "User:a,*,READ,TOPIC,PREFIXED,*,not a wildcard",
        "User:a,*,READ,GROUP,LITERAL,g*,not a wildcard",
        "User:a,*,ALTER,TOPIC,LITERAL,service:connect,", "User:a,*,ALTER,TOPIC,PREFIXED,service:,Matches no topic",
        "User:a,*,WRITE,TOPIC,PREFIXED,subject:shared/,", "User:a,*,READ,TOPIC,LITERAL,subject:shared/*,not a wildcard",
        "User:a,*,READ,TOPIC,LITERAL,a b,Matches no topic", "User:a,*,WRITE,GROUP,LITERAL,g,requires WRITE on a GROUP"})
    void warnsOfAclsThatMatchNothing(String principal, String host, Acl.Operation operation, Acl.ResourceType type, Acl.PatternType pattern,
                                     String name, String expected) {
        Optional<String> warning = AclWarnings.of(new Acl(principal, host, Acl.Permission.ALLOW, operation, type, pattern, name));
        if (expected == null) {
            assertThat(warning).isEmpty();
        } else {
            assertThat(warning).get().asString().contains(expected);
        }
    }
}
