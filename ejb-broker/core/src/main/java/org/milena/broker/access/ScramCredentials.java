package org.milena.broker.access;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.milena.broker.access.AccessStore.StoredUser;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.cluster.Feature;

/** The passwords of stored users as Kafka's SCRAM credentials: validates and applies one change at a time. The changes block on the store. */
final class ScramCredentials {

    private static final int LONGEST_SALT = 1024;

    private final Accounts accounts;
    private final UserChanges changes;
    private final Consumer<String> passwordChanged;

    /** @param passwordChanged receives the name of each user whose password was changed */
    ScramCredentials(Accounts accounts, UserChanges changes, Consumer<String> passwordChanged) {
        this.accounts = accounts;
        this.changes = changes;
        this.passwordChanged = passwordChanged;
    }

    /** Creates a user without a role if there is none of that name. */
    void upsert(ScramCredentialUpsertion upsertion, boolean byAdministrator) {
        String name = upsertion.name();
        ScramMechanism mechanism = validate(name, upsertion.mechanism());
        require(upsertion.iterations() >= mechanism.minIterations(), "Too few iterations");
        require(upsertion.iterations() <= mechanism.maxIterations(), "Too many iterations");
        require(upsertion.salt().length > 0 && upsertion.salt().length <= LONGEST_SALT, "The salt must have 1 to " + LONGEST_SALT + " bytes");
        require(upsertion.saltedPassword().length == ScramKeys.keyLength(mechanism), "The salted password has the wrong length for this mechanism");
        ScramKeys keys = ScramKeys.of(mechanism, upsertion.iterations(), upsertion.salt(), upsertion.saltedPassword());
        alter(name, byAdministrator, stored -> {
            require(stored != null || !UserChanges.isMisleading(name), UserChanges.MISLEADING_NAMES);
            StoredUser user = stored != null ? stored : changes.newUser(new User(name, Role.NONE, List.of(), List.of(), false));
            require(!user.user().company(), "User " + name + " logs in through single sign-on and cannot have a password");
            Password before = Account.of(user).password();
            return (before == null ? Password.of(Password.Origin.SCRAM_API, List.of(keys), null) : before.with(keys)).storeIn(user, changes.now());
        });
    }

    /** As on Kafka, a user ceases to exist with its last credential, unless it has a role, a link or a token. */
    void delete(ScramCredentialDeletion deletion, boolean byAdministrator) {
        String name = deletion.name();
        ScramMechanism mechanism = validate(name, deletion.mechanism());
        alter(name, byAdministrator, stored -> {
            Password before = stored == null ? null : Account.of(stored).password();
            if (before == null || before.keys(mechanism).isEmpty()) {
                throw AccessErrors.refused(Errors.RESOURCE_NOT_FOUND, "Attempt to delete a user credential that does not exist");
            }
            Optional<Password> rest = before.without(mechanism);
            if (rest.isPresent()) {
                // Keys from the SCRAM API may stand for different passwords, so a person's sessions end with either of them.
                return rest.get().storeIn(stored, before.origin() == Password.Origin.SCRAM_API ? changes.now() : stored.passwordChangedAt());
            }
            changes.checkNotTheLastAdministrator(name);
            boolean stays = stored.user().role() != Role.NONE || stored.linked() || accounts.tokensOf(name).findAny().isPresent();
            return stays ? stored.withPassword(null, null, changes.now()) : null;
        });
    }

    private void alter(String name, boolean byAdministrator, UnaryOperator<StoredUser> change) {
        changes.require(Feature.SECURITY, "Altering SCRAM credentials");
        changes.unaudited("Altering the SCRAM credentials of " + name, () -> accounts.update(name, stored -> {
            if (stored != null && stored.user().role() != Role.NONE && !byAdministrator) {
                throw AccessErrors.refused(Errors.CLUSTER_AUTHORIZATION_FAILED, "User " + name
                        + " has a role, so only a user with the role administrator may change its credentials");
            }
            return change.apply(stored);
        }));
        passwordChanged.accept(name);
    }

    private static ScramMechanism validate(String name, byte mechanismType) {
        require(!name.isEmpty(), "Username must not be empty");
        require(UserChanges.isUserName(name), UserChanges.USER_NAMES);
        return mechanism(mechanismType).orElseThrow(() -> AccessErrors.refused(Errors.UNSUPPORTED_SASL_MECHANISM, "Unknown SCRAM mechanism"));
    }

    static Optional<ScramMechanism> mechanism(byte type) {
        return Stream.of(ScramMechanism.values()).filter(each -> each.type() == type).findAny();
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw AccessErrors.refused(Errors.UNACCEPTABLE_CREDENTIAL, otherwise);
        }
    }
}
