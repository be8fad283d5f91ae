package org.milena.broker.config;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;
import org.milena.broker.acl.AclSet;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.authorizer.AclPolicy;
import org.milena.common.config.ConfigKeys;

/** The broker keys for ACLs and super users. */
public final class AuthorizerKeys {

    public static final String MODE = "milena.acl.mode";
    private static final String ALLOW_EVERYONE = "allow.everyone.if.no.acl.found";
    private static final String CLASS_NAME = "authorizer.class.name";
    private static final String SUPER_USERS = "super.users";

    private AuthorizerKeys() {
    }

    static void define(ConfigKeys keys) {
        keys.securityKey(MODE, Type.STRING, null).oneOf("off", "shadow", "enforce").clusterWide().high()
                .add("How ACLs apply to Kafka clients: off allows every request, shadow allows every request and records those that ACLs would deny, "
                        + "and enforce denies them. Default: enforce if authorizer.class.name is set, otherwise off.");
        keys.securityKey(CLASS_NAME, Type.STRING, "")
                .oneOf("", "org.apache.kafka.metadata.authorizer.StandardAuthorizer", "kafka.security.authorizer.AclAuthorizer").low()
                .add("Setting either of Kafka's authorizer classes makes enforce the default of " + MODE + ". Unlike Kafka, Milena does not "
                        + "load the class.");
        keys.securityKey(SUPER_USERS, Type.STRING, "").check(ConfigDef.LambdaValidator.with(AuthorizerKeys::checkPrincipals,
                        () -> "principals such as User:name, separated by semicolons"))
                .add("The principals that are allowed every operation on the Kafka listeners, regardless of ACLs. Users with the administrator role "
                        + "are allowed them too.");
        keys.securityKey(ALLOW_EVERYONE, Type.BOOLEAN, "false")
                .add("Whether every principal may access a resource that no ACL matches.");
    }

    private static void checkPrincipals(String key, Object value) {
        for (String principal : principals((String) value)) {
            if (principal.indexOf(':') < 1) {
                throw new ConfigException(key, value, principal + " has no type. Write it as User:" + principal);
            }
        }
    }

    private static List<String> principals(String text) {
        return Stream.of(text.split(";")).map(String::trim).filter(principal -> !principal.isEmpty()).toList();
    }

    public static AclPolicy policy(BrokerConfig config, AclSet acls) {
        return new AclPolicy(mode(config), acls, Set.copyOf(principals(config.text(SUPER_USERS))), config.flag(ALLOW_EVERYONE));
    }

    static AclMode mode(BrokerConfig config) {
        String mode = config.text(MODE);
        if (mode != null) {
            return AclMode.valueOf(mode.toUpperCase(Locale.ROOT));
        }
        return config.text(CLASS_NAME).isEmpty() ? AclMode.OFF : AclMode.ENFORCE;
    }
}
