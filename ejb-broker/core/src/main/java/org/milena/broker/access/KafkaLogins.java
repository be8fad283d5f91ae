package org.milena.broker.access;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.milena.broker.api.access.Role;
import org.milena.broker.authentication.Login;
import org.milena.broker.authentication.Step;
import org.milena.broker.authorizer.Principal;

/**
 * Decides the password logins of stored users on the Kafka port. Thread-safe; no method blocks.
 *
 * <p>Failures count in the console's {@link LoginThrottle}, so this port offers no further guesses at a person's password. The right password of an
 * application user, or a generated one, is accepted even during a pause: a misconfigured client retries without end, and must not lock out the
 * correct ones at its address. A wrong password gets the same response whichever kind of user it is for, or none.
 */
final class KafkaLogins {

    private static final byte[] EMPTY = new byte[0];

    private final Accounts accounts;
    private final Passwords passwords;
    private final PasswordLogins logins;
    private final LoginThrottle throttle;
    private final CatchUp catchUp;

    KafkaLogins(Accounts accounts, Passwords passwords, PasswordLogins logins, LoginThrottle throttle, CatchUp catchUp) {
        this.accounts = accounts;
        this.passwords = passwords;
        this.logins = logins;
        this.throttle = throttle;
        this.catchUp = catchUp;
    }

    /** The user, including what another broker has just changed. Known names wait too, since the delay would otherwise reveal them. */
    CompletionStage<Optional<Account>> find(String name) {
        return catchUp.await(accounts.get(name) != null).thenApply(done -> Optional.ofNullable(accounts.get(name)));
    }

    /** Verifies a password that was sent by PLAIN. */
    CompletionStage<Step> verify(String name, String password, String address, HashingQueue queue) {
        Optional<Account> returning = logins.matchQuickly(List.of(name), password).filter(KafkaLogins::ignoresPauses);
        if (returning.isPresent()) {
            return CompletableFuture.completedFuture(success(returning.get(), null, EMPTY));
        }
        return find(name).thenCompose(account -> {
            long wait = throttle.kafkaWaitMs(name, address);
            return wait > 0 && account.filter(KafkaLogins::isHashedDuringPauses).isEmpty() ? CompletableFuture.completedFuture(paused(name, wait))
                    : queue.submit(address, () -> hashAndVerify(name, password, address));
        });
    }

    private Step hashAndVerify(String name, String password, String address) {
        synchronized (logins.turn(name)) {
            Optional<Account> proved = throttle.kafkaWaitMs(name, address) == 0 ? logins.match(List.of(name), password)
                    : Optional.ofNullable(accounts.get(name)).filter(KafkaLogins::isHashedDuringPauses).filter(account ->
                            passwords.matchedBefore(password, account.password()) || passwords.matchesUnpadded(password, account.password()));
            return conclude(name, address, proved, null, EMPTY);
        }
    }

    /**
     * Applies the throttle to the result of a verification, and counts it.
     *
     * @param proved    the user whose password was right, or empty
     * @param mechanism null for PLAIN
     * @param lastToken sent to the client on success
     */
    Step conclude(String name, String address, Optional<Account> proved, ScramMechanism mechanism, byte[] lastToken) {
        long wait = throttle.kafkaWaitMs(name, address);
        if (wait > 0 && proved.filter(KafkaLogins::ignoresPauses).isEmpty()) {
            return paused(name, wait);
        }
        Account current = accounts.get(name);
        if (proved.isPresent() && current != null && current.hasPasswordOf(proved.get())) {
            throttle.recordSuccess(name, address);
            return success(proved.get(), mechanism, lastToken);
        }
        throttle.recordKafkaFailure(name, address);
        String reason = current == null ? "unknown user" : hasKeys(current, mechanism) ? "wrong password for user " + name
                : "user " + name + " has no credential for this mechanism. Set its password";
        return new Step.Refusal("Authentication failed: Invalid username or password", reason);
    }

    /** An unknown name is not logged, because it may be a password in the wrong field. */
    private Step paused(String name, long waitMs) {
        return new Step.Refusal("Authentication failed: " + PasswordLogins.tooManyFailures(waitMs),
                "too many wrong passwords from this address, now for " + (accounts.get(name) == null ? "an unknown user" : "user " + name));
    }

    private Step success(Account account, ScramMechanism mechanism, byte[] lastToken) {
        return new Step.Success(lastToken, new Login(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, account.name()), Principal.Source.STORED_USER,
                Login.NEVER, () -> isRevoked(account, mechanism)));
    }

    /** A new password ends a person's connections along with the console sessions. An application keeps them, as on Kafka. */
    private boolean isRevoked(Account atLogin, ScramMechanism mechanism) {
        Account now = accounts.get(atLogin.name());
        return now == null || now.stored().id() != atLogin.stored().id() || !hasKeys(now, mechanism)
                || now.user().role() != Role.NONE && !now.hasPasswordOf(atLogin);
    }

    private static boolean hasKeys(Account account, ScramMechanism mechanism) {
        return account.password() != null && (mechanism == null || account.password().keys(mechanism).isPresent());
    }

    private static boolean ignoresPauses(Account account) {
        return account.password() != null && (account.user().role() == Role.NONE || account.password().origin() == Password.Origin.GENERATED);
    }

    /** Chosen passwords are too expensive to hash without a limit. */
    private static boolean isHashedDuringPauses(Account account) {
        return ignoresPauses(account) && account.password().origin() != Password.Origin.CHOSEN;
    }
}
