package org.milena.broker.testing;

import java.net.InetAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.authorizer.Decision;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.authorizer.Resource;

/** Authorizers and principals for tests. */
public final class TestAuthorizers {

    /** A Kafka client that may do everything. */
    public static final Authorization UNRESTRICTED = new Authorization(Authorizer.ALLOW_ALL, client(KafkaPrincipal.ANONYMOUS.getName()));

    private TestAuthorizers() {
    }

    public static Principal client(String name) {
        return new Principal(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name), InetAddress.getLoopbackAddress(), Principal.Origin.CLIENT,
                Principal.Source.EXTERNAL);
    }

    /** Denies every operation on one resource to every principal, and allows all others. */
    public static Authorizer denying(Resource denied) {
        return (principal, operation, resource) -> resource.equals(denied) || resource.equals(Resource.all(denied.type()))
                ? Decision.denied(resource, principal.name() + " may not use " + denied.name()) : Decision.ALLOWED;
    }
}
