package org.milena.broker.access;

import java.time.Instant;
import java.util.List;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users.Token;
import org.milena.broker.handler.audit.AuditedChange;

/** Where users, tokens and the audit are kept: the metadata database; memory in unit tests. Each method waits, and is durable on return. */
public interface AccessStore {

    List<StoredUser> users();

    /**
     * Adds the user if there is nobody yet. Brokers that share the store may start at the same time.
     *
     * @return whether it was added
     */
    boolean addFirst(StoredUser user);

    /** Adds the user, or replaces the one of that name. */
    void save(StoredUser user);

    /** With the user's tokens. */
    void deleteUser(String name);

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
     * A user with what he proves himself by.
     *
     * @param password          its hash by {@link Passwords}; null when there is none, and nobody can log in by one
     * @param passwordChangedAt also when the user was made
     */
    record StoredUser(User user, String password, Instant passwordChangedAt) {
    }

    /** @param hash of the secret, by {@link Secrets} */
    record StoredToken(String user, String hash, Token token) {
    }
}
