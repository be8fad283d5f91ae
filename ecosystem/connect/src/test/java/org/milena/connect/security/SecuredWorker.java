package org.milena.connect.security;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.Acl;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connect.testing.TestWorker;
import org.milena.service.ServiceKind;
import org.milena.service.ServiceOperations;
import org.milena.service.ServiceSettings;

/** Starts workers that use an embedded broker's logins, and administers that broker's users. */
record SecuredWorker(EmbeddedBroker broker, Path dataDirectory, Map<String, String> settings) {

    static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, "127.0.0.1");

    TestWorker start() {
        ServiceSettings parsed = ServiceSettings.of(ServiceKind.CONNECT, settings, dataDirectory);
        ServiceOperations operations = ServiceOperations.of(parsed, broker::services);
        return new TestWorker(parsed, operations, List.of(new ConnectSecurity(parsed, operations))).awaitRunning();
    }

    Users users() {
        return broker.broker().access().users();
    }

    /** Returns an Authorization header of the user. */
    String login(String name, Role role, String... topicPrefixes) {
        users().save(ANNA, new User(name, role, List.of(topicPrefixes), List.of(), false));
        return "Bearer " + users().createToken(ANNA, name, "token-" + users().tokens(ANNA, name).size(), null);
    }

    /** An operator with the explicit right to manage connectors. */
    String manager(String name, String... topicPrefixes) {
        Acl right = Acl.allow("User:" + name, Acl.Operation.ALTER, Acl.ResourceType.TOPIC, Acl.PatternType.LITERAL, "service:connect");
        broker.broker().operations().acls().create(ANNA, List.of(right)).toCompletableFuture().join();
        return login(name, Role.OPERATOR, topicPrefixes);
    }

    /** The audit entries of a connector, the oldest last. */
    List<AuditTrail.Entry> audit(String connector) {
        return broker.broker().access().trail().latest(ANNA, 1_000).stream().filter(entry -> entry.subject().equals(connector)).toList();
    }
}
