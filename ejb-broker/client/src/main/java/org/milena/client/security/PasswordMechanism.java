package org.milena.client.security;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Supplier;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** PLAIN (RFC 4616) or SCRAM, with a user name and password. */
record PasswordMechanism(String name, String remedy, Supplier<Exchange> exchanges) implements Mechanism {

    /** Both credentials may be null: the login then fails, so that XA recovery without an identity is retried and not skipped. */
    static Mechanism of(String name, String user, String password) {
        if (user == null && password == null) {
            String remedy = "Set the user name and password";
            return new PasswordMechanism(name, remedy, () -> challenge -> {
                throw new HandshakeException("There are no credentials. " + remedy);
            });
        }
        SecurityConfig.check(user != null && !user.isEmpty() && password != null && !password.isEmpty(),
                name + " needs both a user name and a password");
        SecurityConfig.check((user + password).indexOf('\0') < 0, "The user name and the password must not contain a NUL character");
        String remedy = "Check the password of user " + user;
        if (name.equals(SaslKeys.PLAIN)) {
            return new PasswordMechanism(name, remedy, () -> plain(user, password));
        }
        Scram scram = new Scram(ScramMechanism.forMechanismName(name), user, password);
        return new PasswordMechanism(name, remedy + ", and that the user has a " + name + " credential", scram::begin);
    }

    private static Exchange plain(String user, String password) {
        Queue<byte[]> messages = new ArrayDeque<>(List.of(("\0" + user + "\0" + password).getBytes(StandardCharsets.UTF_8)));
        return challenge -> messages.poll();
    }

    @Override
    public Exchange begin(String host) {
        return exchanges.get();
    }
}
