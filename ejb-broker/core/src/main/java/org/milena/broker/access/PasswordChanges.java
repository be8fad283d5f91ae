package org.milena.broker.access;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.access.AccessStore.StoredUser;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.FeatureGate;

/** Sets passwords, and brings those of earlier releases up to date. Thread-safe. Passwords are hashed before any lock is taken. */
final class PasswordChanges {

    static final String EXPIRING_TOKEN = "A token that expires cannot set a password. Log in with a password, or use a token that does not expire";

    private static final int SHORTEST = 8;
    private static final int LONGEST = 200;
    private static final Logger LOG = System.getLogger(PasswordChanges.class.getName());

    private final Accounts accounts;
    private final UserChanges changes;
    private final Passwords passwords;
    private final FeatureGate features;
    private final Consumer<String> passwordChanged;

    /** @param passwordChanged receives the name of each user whose password was changed */
    PasswordChanges(Accounts accounts, UserChanges changes, Passwords passwords, FeatureGate features, Consumer<String> passwordChanged) {
        this.accounts = accounts;
        this.changes = changes;
        this.passwords = passwords;
        this.features = features;
        this.passwordChanged = passwordChanged;
    }

    private Password derive(String text, Password.Origin origin) {
        return passwords.derive(text, origin, !features.isFinal(Feature.SECURITY));
    }

    static void checkLogin(Instant loginExpiry) {
        if (loginExpiry != null) {
            throw AccessErrors.refused(Errors.CLUSTER_AUTHORIZATION_FAILED, EXPIRING_TOKEN);
        }
    }

    static void checkLocal(User user) {
        if (user.company()) {
            throw AccessErrors.invalidRequest(user.name() + " logs in through single sign-on and has no password in Milena");
        }
    }

    static void checkLength(String password) {
        if (password.length() < SHORTEST || password.length() > LONGEST) {
            throw AccessErrors.refused(Errors.UNACCEPTABLE_CREDENTIAL, "A password must have " + SHORTEST + " to " + LONGEST + " characters");
        }
    }

    void set(Caller caller, String name, String text, Password.Origin origin, Instant loginExpiry) {
        changes.precheck(caller, "SetPassword", name, () -> {
            changes.checkSelfOrAdministrator(caller, name);
            checkLogin(loginExpiry);
            checkLength(text);
        });
        Password password = derive(text, origin);
        changes.run(caller, "SetPassword", name, null, null, () -> accounts.update(name, stored -> {
            checkLocal(UserChanges.existing(name, stored).user());
            return password.storeIn(stored, changes.now());
        }));
        passwordChanged.accept(name);
    }

    /** Returns the generated password. */
    String createApplicationUser(Caller caller, String name, Instant loginExpiry) {
        User user = new User(name, Role.NONE, List.of(), List.of(), false);
        String text = Secrets.newPassword();
        Password password = derive(text, Password.Origin.GENERATED);
        changes.run(caller, "CreateUser", name, null, UserChanges.describe(user), () -> {
            changes.checkAdministrator(caller);
            checkLogin(loginExpiry);
            StoredUser created = password.storeIn(changes.newUser(user), changes.now());
            accounts.update(name, stored -> {
                if (stored != null) {
                    throw AccessErrors.refused(Errors.DUPLICATE_RESOURCE, "User " + name + " already exists. Choose another name");
                }
                return created;
            });
        });
        return text;
    }

    /** For the server's own operator, who needs no login: makes the user an administrator without limits. */
    void makeAdministrator(Caller caller, String name, String text, Password.Origin origin) {
        User before = accounts.user(name).orElse(null);
        User user = administrator(name);
        Password password = derive(text, origin);
        changes.run(caller, before == null ? "CreateUser" : "SetPassword", name, UserChanges.describe(before), UserChanges.describe(user),
                () -> accounts.update(name, stored -> password.storeIn(changes.newUser(user), changes.now())));
    }

    /** Like {@link #makeAdministrator}; returns false if another broker has just created the first user. */
    boolean makeFirstAdministrator(Caller caller, String name, String text, Password.Origin origin) {
        User user = administrator(name);
        boolean added = accounts.addFirst(derive(text, origin).storeIn(changes.newUser(user), changes.now()));
        if (added) {
            changes.run(caller, "CreateUser", name, null, UserChanges.describe(user), () -> { });
        }
        return added;
    }

    private static User administrator(String name) {
        return new User(name, Role.ADMINISTRATOR, List.of(), List.of(), false);
    }

    /** Replaces the legacy hashes by SCRAM keys, once no broker that needs them can join. */
    void convertLegacyHashes() {
        if (!features.isFinal(Feature.SECURITY)) {
            return;
        }
        List<Account> due = accounts.all().filter(account -> account.stored().legacyPasswordHash() != null && account.password() != null).toList();
        due.forEach(account -> replace(account, account.password().withoutLegacyHash()));
        // A password that this release has set already has keys. Its hash was stored only in case an older broker joined.
        long converted = due.stream().filter(account -> account.stored().scramKeys() == null).count();
        if (converted > 0) {
            LOG.log(Level.INFO, "Converted the passwords of {0} users to SCRAM keys. Earlier releases cannot verify them", converted);
        }
    }

    /** Slow. Derives new keys from a password that has just been verified; see {@link Password#needsRenewal}. */
    void renew(Account account, String text) {
        try {
            replace(account, account.password().renewedBy(derive(text, account.password().origin())));
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "The password of user " + account.name() + " could not be stored with new salts. It keeps working, but perhaps "
                    + "not with SCRAM-SHA-256. Set it again when the metadata database is available", e);
        }
    }

    /** Keeps the time of the last change, so sessions and connections continue. A password that was changed meanwhile stays. */
    private void replace(Account account, Password next) {
        StoredUser expected = account.stored();
        accounts.update(account.name(), stored -> stored != null && Objects.equals(stored.legacyPasswordHash(), expected.legacyPasswordHash())
                && Objects.equals(stored.scramKeys(), expected.scramKeys()) ? next.storeIn(stored, stored.passwordChangedAt()) : stored);
    }
}
