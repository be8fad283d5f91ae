package org.milena.broker.access;

import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.milena.broker.authentication.JaasConfig;
import org.milena.broker.authentication.Mechanism;
import org.milena.broker.config.ListenerConfig;

/** Creates the SASL mechanisms that log in stored users. Call it while the broker starts; it may block on the store. */
public final class PasswordMechanisms {

    private static final String SALT_KEY = "scram-salt-key";
    private static final String JAAS_USER = "user_";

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

    /** @param config of PLAIN on one listener; its JAAS entry may define users as {@code user_name="password"} */
    public Mechanism plain(ListenerConfig config) {
        Map<String, String> jaasUsers = new HashMap<>();
        JaasConfig.options(config, "PlainLoginModule").orElse(Map.of()).forEach((option, password) -> {
            if (option.startsWith(JAAS_USER)) {
                jaasUsers.put(option.substring(JAAS_USER.length()), password);
            }
        });
        return new PlainMechanism(jaasUsers, users.kafkaLogins(), users.serviceTokens(), queue);
    }

    /** @param config of this mechanism on one listener */
    public Mechanism scram(String name, ListenerConfig config) {
        JaasConfig.options(config, "ScramLoginModule"); // only checked: on Kafka, its options are for logins between brokers
        String key = store.getOrCreateSecret(SALT_KEY, ScramKeys.base64(Secrets.randomBytes(32)));
        Mechanism ofUsers = new ScramServer(ScramMechanism.forMechanismName(name), users.kafkaLogins(), Base64.getDecoder().decode(key),
                passwords.chosenIterations());
        return name.equals(ServiceLogins.MECHANISM) ? new ServiceScram(users.serviceLogins(), queue, ofUsers) : ofUsers;
    }

    /** For the listeners on which SCRAM-SHA-512 is not enabled. It accepts only {@link ServiceLogins}. */
    public Mechanism forServices() {
        return new ServiceScram(users.serviceLogins(), queue, null);
    }
}
