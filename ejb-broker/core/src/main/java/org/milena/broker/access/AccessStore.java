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

/**
 * Stores users, tokens, cluster secrets and the audit trail: in the metadata database, or in memory for unit tests. A cluster secret is a
 * named string that all brokers share. Every method blocks, and its change is durable when it returns.
 */
public interface AccessStore {

    int MAX_SIMPLE_NAME_LENGTH = 100;

    /** Whether Milena release 0.2, which may share the store during a rolling upgrade, can store and read a user of this name. */
    static boolean isNameValidInRelease02(String name) {
        return name.length() <= MAX_SIMPLE_NAME_LENGTH && name.indexOf(':') < 0;
    }

    /** Returns all users with their credentials. */
    List<StoredUser> users();

    /** Returns a counter that increases with each change to a user or token, except those made by release 0.2. Costs one short query. */
    long userChangeCount();

    /**
     * Adds the user only if the store has no users. Safe when brokers that share the store start at the same time.
     *
     * @return whether the user was added
     */
    boolean addFirstUser(StoredUser user);

    /**
     * Reads, changes and writes one user atomically, so that no change by another broker is lost.
     *
     * @param change receives null if there is no such user, and returns null to delete the user with its tokens. It must be quick. If it throws,
     *               nothing is changed
     * @return the result of {@code change}
     */
    StoredUser update(String name, UnaryOperator<StoredUser> change);

    /** Adds the user, or replaces the one of that name. */
    default void save(StoredUser user) {
        update(user.user().name(), stored -> user);
    }

    /** Deletes the user and its tokens. */
    default void deleteUser(String name) {
        update(name, stored -> null);
    }

    /** Returns the cluster secret with this name. If there is none yet, stores and returns {@code initial}. */
    String getOrCreateSecret(String name, String initial);

    /** Returns the cluster secret with this name, or null if there is none. */
    String findSecret(String name);

    /** Returns the cluster secrets whose names begin with the prefix, keyed by name. */
    Map<String, String> secrets(String prefix);

    /**
     * Changes one secret atomically, and increments {@link #userChangeCount}.
     *
     * @param change receives null if there is no such secret, and returns null to delete it
     * @return the result of {@code change}
     */
    String updateSecret(String name, UnaryOperator<String> change);

    /** Returns the tokens of all users. */
    List<StoredToken> tokens();

    void addToken(StoredToken token);

    void deleteToken(String user, String name);

    /** Stores the time of the token's last use. Does nothing if the token no longer exists. */
    void recordTokenUse(String user, String name, Instant at);

    /** Appends the entries to the audit trail atomically, and assigns their ids in list order. */
    void appendAudit(List<AuditedChange> changes);

    /** Returns the id of the last audit entry, or 0 if none was ever appended. Must be cheap, because brokers poll it. */
    long lastAuditId();

    /** Returns the audit entries that match the query, newest first. */
    List<Entry> searchAudit(Query query);

    /** Returns the most recent audit entries, newest first, each with the topic and group that decide which users may see it. */
    List<AuditedChange> latestAuditEntries(int count);

    /** Deletes the audit entries older than {@code before}, and the oldest entries in excess of {@code maxEntries}. */
    void pruneAudit(Instant before, long maxEntries);

    /**
     * A user with its credentials.
     *
     * @param legacyPasswordHash          the password hash that brokers of release 0.2 verify (see {@link Password}), or null
     * @param passwordChangedAt when the password was last changed; also set when the user is created and when its sessions are ended
     * @param id                distinguishes the user from a deleted one of the same name
     * @param linked            whether a principal of the same name that was authenticated externally gets this user's role
     * @param scramKeys             the SCRAM keys of the user's {@link Password}, or null
     * @param binding           the OIDC identity of a {@linkplain User#company() single sign-on user}; null if the user has none
     */
    record StoredUser(User user, String legacyPasswordHash, Instant passwordChangedAt, long id, boolean linked, String scramKeys, Binding binding) {

        public StoredUser {
            binding = user.company() ? binding : null;
        }

        /** A user as release 0.3 stores it. */
        public StoredUser(User user, String password, Instant passwordChangedAt, long id, boolean linked, String scram) {
            this(user, password, passwordChangedAt, id, linked, scram, null);
        }

        /** A user as release 0.2 stores it. The time of the last password change serves as the id. */
        public StoredUser(User user, String password, Instant passwordChangedAt) {
            this(user, password, passwordChangedAt, passwordChangedAt.toEpochMilli(), false, null);
        }

        StoredUser withUser(User newUser) {
            return new StoredUser(newUser, legacyPasswordHash, passwordChangedAt, id, linked, scramKeys, binding);
        }

        StoredUser withLink(boolean newLinked) {
            return new StoredUser(user, legacyPasswordHash, passwordChangedAt, id, newLinked, scramKeys, binding);
        }

        StoredUser withPassword(String legacyHash, String scramKeys, Instant changedAt) {
            return new StoredUser(user, legacyHash, changedAt, id, linked, scramKeys, binding);
        }

        StoredUser withBinding(Binding newBinding) {
            return new StoredUser(user, legacyPasswordHash, passwordChangedAt, id, linked, scramKeys, newBinding);
        }

        /** Ends the user's sessions by advancing {@link #passwordChangedAt}. The password stays the same. */
        StoredUser withSessionsEnded(Instant now) {
            return withPassword(legacyPasswordHash, scramKeys, now);
        }

        /** Returns the OIDC identity that is bound to the user, or null if there is none. */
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
     * Binds a user to the OIDC identity that may log in as that user. The store rejects a second user with the same identity.
     *
     * @param tokenCeiling the highest role at which the tokens that predate the binding stay valid, which is the user's role at the time of binding.
     *     A login with a higher role revokes the user's tokens. Null if the user had no tokens
     */
    record Binding(OidcIdentity identity, Role tokenCeiling) {
    }

    /**
     * A token with the name of its owner.
     *
     * @param hash the hash of the token's secret, computed by {@link Secrets#hash}
     */
    record StoredToken(String user, String hash, Token token) {
    }
}
