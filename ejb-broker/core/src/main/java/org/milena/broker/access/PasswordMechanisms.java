package org.milena.broker.access;

import java.util.Base64;
import java.util.Map;
import java.util.concurrent.Executor;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.milena.broker.authentication.Mechanism;

/** Creates the SASL mechanisms that log in stored users. Call it while the broker starts; it may block on the store. */
public final class PasswordMechanisms {

    private static final String SALT_KEY = "scram-salt-key";

    private final AccessStore store;
    private final UserDirectory users;
    private final Passwords passwords;
    private final HashingQueue queue;

    /** @param hashing computes password hashes for all listeners */
    PasswordMechanisms(AccessStore store, UserDirectory users, Passwords passwords, Executor hashing) {
        this.store = store;
        this.users = users;
        this.passwords = passwords;
        this.queue = new HashingQueue(hashing, HashingQueue.CAPACITY);
    }

    /** @param jaasUsers the passwords of the listener's {@code user_name="password"} JAAS options, by name */
    public Mechanism plain(Map<String, String> jaasUsers) {
        return new PlainMechanism(jaasUsers, users.kafkaLogins(), users.serviceTokens(), queue);
    }

    public Mechanism scram(ScramMechanism mechanism) {
        String key = store.secret(SALT_KEY, ScramKeys.base64(Secrets.randomBytes(32)));
        return new ScramServer(mechanism, users.kafkaLogins(), Base64.getDecoder().decode(key), passwords.chosenIterations());
    }
}
