package org.milena.persistence;

import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.TypedQuery;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.hibernate.Session;

/**
 * Reads and writes users, their credentials and tokens, shared secrets and the audit log, within the transaction of the entity manager. A shared
 * secret is a named value that all brokers read from the database.
 *
 * <p>Counters and secrets are created on first use. {@link ClusterRepository#begun} does that: it finds a row, or else inserts the row under a
 * cluster-wide lock. {@link Counter#take} then reserves consecutive numbers from a counter, and returns the first of them.
 */
public record AccessRepository(EntityManager entities) {

    /** The name of the counter that numbers audit entries. */
    public static final String AUDIT_COUNTER = "audit";

    /** The name of the counter of changes to users and tokens. */
    public static final String USER_CHANGE_COUNTER = "user-changes";

    /**
     * Increments the counter of changes to users and tokens. The counter's row stays locked until the transaction ends, which serializes such
     * changes. Call this method before reading the rows to change.
     */
    public void countUserChange() {
        disableBatching();
        Supplier<Counter> find = () -> entities.find(Counter.class, USER_CHANGE_COUNTER, LockModeType.PESSIMISTIC_WRITE);
        new ClusterRepository(entities).begun(find, () -> new Counter(USER_CHANGE_COUNTER, 1)).take(0, 1); // takes one number, with no lower bound
    }

    /** Returns the secret of this name. If there is none, {@code initial} is stored with the transaction and returned. */
    public String findOrCreateSecret(String name, String initial) {
        disableBatching();
        return new ClusterRepository(entities).begun(() -> entities.find(SharedSecret.class, name), () -> new SharedSecret(name, initial))
            .getSecret();
    }

    /** Returns null if there is no such secret. */
    public String findSecret(String name) {
        SharedSecret stored = entities.find(SharedSecret.class, name);
        return stored == null ? null : stored.getSecret();
    }

    /** Returns the secrets whose names start with the prefix, by their full names. */
    public Map<String, String> secretsWithPrefix(String prefix) {
        return Rows.of(SharedSecret.class, entities).filter(stored -> stored.getName().startsWith(prefix))
            .collect(Collectors.toMap(SharedSecret::getName, SharedSecret::getSecret));
    }

    /** Sets a secret, or deletes it if {@code value} is null. Call {@link #countUserChange} first, which takes the lock. */
    public void setSecret(String name, String value) {
        SharedSecret stored = entities.find(SharedSecret.class, name);
        if (value != null) {
            entities.merge(new SharedSecret(name, value));
        } else if (stored != null) {
            entities.remove(stored);
        }
    }

    /** PostgreSQL's driver quotes the values of a failed batch in its exception, which would put credentials into the log. */
    private void disableBatching() {
        entities.unwrap(Session.class).setJdbcBatchSize(1);
    }

    public List<UserCredential> credentials() {
        return Rows.of(UserCredential.class, entities).toList();
    }

    /** Returns null if the user has no credential. */
    public UserCredential findCredential(String user) {
        return entities.find(UserCredential.class, user);
    }

    /** Adds or replaces a user's credential. The user must exist in this transaction. */
    public void save(UserCredential credential) {
        entities.flush();
        entities.merge(credential);
    }

    public List<UserIdentity> identities() {
        return Rows.of(UserIdentity.class, entities).toList();
    }

    /** Returns null if the user is not bound to an external identity. */
    public UserIdentity findIdentity(String user) {
        return entities.find(UserIdentity.class, user);
    }

    /** Binds a user to an external identity, replacing any previous binding. The user must exist in this transaction. */
    public void bind(UserIdentity identity) {
        entities.flush();
        entities.merge(identity);
    }

    /** Removes the binding of a user to an external identity. Does nothing if the user is not bound. */
    public void unbind(String user) {
        UserIdentity stored = findIdentity(user);
        if (stored != null) {
            entities.remove(stored);
        }
    }

    /** Returns null if there is no such user. */
    public ConsoleUser findUser(String name) {
        return entities.find(ConsoleUser.class, name);
    }

    public List<ConsoleUser> users() {
        return Rows.of(ConsoleUser.class, entities).toList();
    }

    /** Returns the user of this name. If there is none, a new user is stored with the transaction. */
    public ConsoleUser findOrCreateUser(String name) {
        ConsoleUser stored = findUser(name);
        if (stored == null) {
            stored = new ConsoleUser(name);
            entities.persist(stored);
        }
        return stored;
    }

    /** Deletes a user and the user's tokens. */
    public void deleteUser(String name) {
        entities.createQuery("delete from AccessToken t where t.key.user = :name").setParameter("name", name).executeUpdate();
        entities.createQuery("delete from ConsoleUser u where u.name = :name").setParameter("name", name).executeUpdate();
    }

    public List<AccessToken> tokens() {
        return Rows.of(AccessToken.class, entities).toList();
    }

    public void add(AccessToken token) {
        entities.persist(token);
    }

    public void deleteToken(AccessToken.Key key) {
        AccessToken stored = entities.find(AccessToken.class, key);
        if (stored != null) {
            entities.remove(stored);
        }
    }

    /** Records the time of a token's last use. Does nothing if the token has been deleted. */
    public void recordTokenUse(AccessToken.Key key, long at) {
        AccessToken stored = entities.find(AccessToken.class, key);
        if (stored != null) {
            stored.setUsedAt(at);
        }
    }

    /**
     * Appends entries with consecutive ids. The counter stays locked until the commit, so entries become visible in the order of their ids, and a
     * reader that polls for higher ids misses none.
     */
    public void append(List<AuditEntry> entries) {
        Supplier<Counter> find = () -> entities.find(Counter.class, AUDIT_COUNTER, LockModeType.PESSIMISTIC_WRITE);
        long id = new ClusterRepository(entities).begun(find, () -> new Counter(AUDIT_COUNTER, 1)).take(0, entries.size());
        for (AuditEntry entry : entries) {
            entry.setId(id++);
            entities.persist(entry);
        }
    }

    /**
     * Returns matching audit entries, the newest first.
     *
     * @param text   searched for in the user, the operation and the subject, ignoring case; "" matches all entries
     * @param from   the earliest time in epoch milliseconds, inclusive
     * @param until  the latest time in epoch milliseconds, inclusive
     * @param before only entries with a smaller id are returned
     */
    public List<AuditEntry> searchAudit(String text, long from, long until, long before, int limit) {
        StringBuilder jpql = new StringBuilder("select a from AuditEntry a where a.id < :before and a.changedAt between :from and :until");
        if (!text.isEmpty()) {
            jpql.append(" and (lower(a.user) like :text escape '!' or lower(a.operation) like :text escape '!'")
                    .append(" or lower(a.subject) like :text escape '!')");
        }
        TypedQuery<AuditEntry> query = entities.createQuery(jpql.append(" order by a.id desc").toString(), AuditEntry.class)
            .setParameter("before", before).setParameter("from", from).setParameter("until", until).setMaxResults(limit);
        if (!text.isEmpty()) {
            String storable = ColumnText.fit(text, Integer.MAX_VALUE);
            query.setParameter("text", "%" + storable.toLowerCase(Locale.ROOT).replace("!", "!!").replace("%", "!%").replace("_", "!_") + "%");
        }
        return query.getResultList();
    }

    /** Deletes the audit entries that are older than {@code before}, in epoch milliseconds, and all but the newest {@code maxEntries}. */
    public void pruneAudit(long before, long maxEntries) {
        Counter counter = entities.find(Counter.class, AUDIT_COUNTER);
        if (counter != null) {
            Rows.delete(AuditEntry.class, entities,
                    (is, entry) -> is.or(is.lt(entry.get("changedAt"), before), is.le(entry.get("id"), counter.last() - maxEntries)));
        }
    }
}
