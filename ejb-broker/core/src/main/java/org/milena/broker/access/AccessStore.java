package org.milena.broker.access;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.broker.api.access.OidcIdentity;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users.Token;
import org.milena.broker.handler.audit.AuditedChange;

/** Where users, tokens and the audit are kept: the metadata database; memory in unit tests. Each method waits, and is durable on return. */
public interface AccessStore {

    int LONGEST_SIMPLE_NAME = 100;

    /** Whether release 0.2 can store and read a user of this name. */
    static boolean isSimpleName(String name) {
        return name.length() <= LONGEST_SIMPLE_NAME && name.indexOf(':') < 0;
    }

    List<StoredUser> users();

    /** A number that increases with each change of a user or token by this release. Costs one short query. */
    long userChanges();

    /**
     * Adds the user if there is nobody yet. Brokers that share the store may start at the same time.
     *
     * @return whether it was added
     */
    boolean addFirst(StoredUser user);

    /**
     * Reads, changes and writes one user atomically, so that no change by another broker is lost.
     *
     * @param change receives null if there is no such user, and returns null to delete the user with its tokens. It must be quick. If it throws,
     *               nothing is changed
     * @return what {@code change} has returned
     */
    StoredUser update(String name, UnaryOperator<StoredUser> change);

    /** Adds the user, or replaces the one of that name. */
    default void save(StoredUser user) {
        update(user.user().name(), stored -> user);
    }

    /** With the user's tokens. */
    default void deleteUser(String name) {
        update(name, stored -> null);
    }

    /** Returns the cluster's secret of this name. If there is none yet, {@code initial} becomes it. */
    String secret(String name, String initial);

    /** The cluster's secret of this name; null if there is none. */
    String findSecret(String name);

    /** The cluster's secrets whose names begin with the prefix, by name. */
    Map<String, String> secrets(String prefix);

    /**
     * Changes one secret atomically, which counts in {@link #userChanges}.
     *
     * @param change receives null if there is no such secret, and returns null to delete it
     * @return what {@code change} has returned
     */
    String updateSecret(String name, UnaryOperator<String> change);

    List<StoredToken> tokens();

    void add(StoredToken token);

    void deleteToken(String user, String name);

    /** Nothing happens if there is no such token any more. */
    void tokenUsed(String user, String name, Instant at);

    /** Numbers the entries in their order; all or none are kept. */
    void append(List<AuditedChange> changes);

    /** The number of the last entry that was appended; 0 before the first. Costs next to nothing, as it is asked all the time. */
    long lastAudited();

    /** The newest first. */
    List<Entry> audit(Query query);

    /** The newest first, with what decides who may see them. */
    List<AuditedChange> latest(int count);

    /** Deletes entries that are older, and the oldest beyond {@code most}. */
    void forgetAudit(Instant before, long most);

    /**
     * A user with its credentials.
     *
     * @param password          the legacy hash of its {@link Password}, or null
     * @param passwordChangedAt also when the user was created, and when its sessions were ended
     * @param id                distinguishes the user from a deleted one of the same name
     * @param linked            whether external logins of the same name have this user's role
     * @param scram             the keys of its {@link Password}, or null
     * @param binding           null unless it is a company user that is bound to a person
     */
    record StoredUser(User user, String password, Instant passwordChangedAt, long id, boolean linked, String scram, Binding binding) {

        public StoredUser {
            binding = user.company() ? binding : null;
        }

        /** A user as release 0.3 stores it. */
        public StoredUser(User user, String password, Instant passwordChangedAt, long id, boolean linked, String scram) {
            this(user, password, passwordChangedAt, id, linked, scram, null);
        }

        /** A user as release 0.2 stores it. The time of its password stands in for the id. */
        public StoredUser(User user, String password, Instant passwordChangedAt) {
            this(user, password, passwordChangedAt, passwordChangedAt.toEpochMilli(), false, null);
        }

        StoredUser withUser(User next) {
            return new StoredUser(next, password, passwordChangedAt, id, linked, scram, binding);
        }

        StoredUser withLink(boolean next) {
            return new StoredUser(user, password, passwordChangedAt, id, next, scram, binding);
        }

        StoredUser withPassword(String legacyHash, String keys, Instant changedAt) {
            return new StoredUser(user, legacyHash, changedAt, id, linked, keys, binding);
        }

        StoredUser withBinding(Binding next) {
            return new StoredUser(user, password, passwordChangedAt, id, linked, scram, next);
        }

        StoredUser withSessionsEnded(Instant now) {
            return withPassword(password, scram, now);
        }

        /** Null if the user is not bound. */
        OidcIdentity identity() {
            return binding == null ? null : binding.identity();
        }

        /** Omits the credentials. */
        @Override
        public String toString() {
            return "StoredUser[" + user + ", linked=" + linked + "]";
        }
    }

    /**
     * The person who logs in as a user by single sign-on. The store refuses a second user with the same identity.
     *
     * @param tokenCeiling the user's role before it was bound, if it had tokens then; else null. A login with a higher role revokes its tokens
     */
    record Binding(OidcIdentity identity, Role tokenCeiling) {
    }

    /** @param hash of the secret, by {@link Secrets} */
    record StoredToken(String user, String hash, Token token) {
    }
}
