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

/** Users, their tokens and the audit, within the transaction of the entity manager. */
public record AccessRepository(EntityManager entities) {

    /** The counter of its entries. */
    public static final String AUDIT = "audit";

    /** The counter of changes to users and tokens. */
    public static final String USER_CHANGES = "user-changes";

    /** Counts a change to users or tokens. The lock on the counter makes such changes take turns, so call this before reading. */
    public void countUserChange() {
        withoutBatches();
        Supplier<Counter> find = () -> entities.find(Counter.class, USER_CHANGES, LockModeType.PESSIMISTIC_WRITE);
        new ClusterRepository(entities).begun(find, () -> new Counter(USER_CHANGES, 1)).take(0, 1);
    }

    /** The secret of this name; {@code initial} is stored with the transaction if there is none. */
    public String secret(String name, String initial) {
        withoutBatches();
        return new ClusterRepository(entities).begun(() -> entities.find(SharedSecret.class, name), () -> new SharedSecret(name, initial))
            .getSecret();
    }

    /** Null if there is none. */
    public String findSecret(String name) {
        SharedSecret stored = entities.find(SharedSecret.class, name);
        return stored == null ? null : stored.getSecret();
    }

    public Map<String, String> secrets(String prefix) {
        return Rows.of(SharedSecret.class, entities).filter(stored -> stored.getName().startsWith(prefix))
            .collect(Collectors.toMap(SharedSecret::getName, SharedSecret::getSecret));
    }

    /** Call {@link #countUserChange} first, for its lock. Null deletes the secret. */
    public void setSecret(String name, String value) {
        SharedSecret stored = entities.find(SharedSecret.class, name);
        if (value != null) {
            entities.merge(new SharedSecret(name, value));
        } else if (stored != null) {
            entities.remove(stored);
        }
    }

    /** PostgreSQL's driver quotes the values of a failed batch in its exception, which would put credentials into the log. */
    private void withoutBatches() {
        entities.unwrap(Session.class).setJdbcBatchSize(1);
    }

    public List<UserCredential> credentials() {
        return Rows.of(UserCredential.class, entities).toList();
    }

    /** Null if the user has none. */
    public UserCredential findCredential(String user) {
        return entities.find(UserCredential.class, user);
    }

    /** Adds or replaces the row. Its user must exist in this transaction. */
    public void save(UserCredential credential) {
        entities.flush();
        entities.merge(credential);
    }

    public List<UserIdentity> identities() {
        return Rows.of(UserIdentity.class, entities).toList();
    }

    /** Null if the user is not bound. */
    public UserIdentity findIdentity(String user) {
        return entities.find(UserIdentity.class, user);
    }

    /** Adds or replaces the row. Its user must exist in this transaction. */
    public void bind(UserIdentity identity) {
        entities.flush();
        entities.merge(identity);
    }

    /** Does nothing if the user is not bound. */
    public void unbind(String user) {
        UserIdentity stored = findIdentity(user);
        if (stored != null) {
            entities.remove(stored);
        }
    }

    /** Null if there is no such user. */
    public ConsoleUser findUser(String name) {
        return entities.find(ConsoleUser.class, name);
    }

    public List<ConsoleUser> users() {
        return Rows.of(ConsoleUser.class, entities).toList();
    }

    /** The user of that name; a new one, stored with the transaction, when there is none. */
    public ConsoleUser user(String name) {
        ConsoleUser stored = findUser(name);
        if (stored == null) {
            stored = new ConsoleUser(name);
            entities.persist(stored);
        }
        return stored;
    }

    /** With the user's tokens. */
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

    /** Nothing happens when the token was deleted meanwhile. */
    public void tokenUsed(AccessToken.Key key, long at) {
        AccessToken stored = entities.find(AccessToken.class, key);
        if (stored != null) {
            stored.setUsedAt(at);
        }
    }

    /** Numbers the entries in their order, behind all that are there: whoever has read up to one misses none that comes later. */
    public void append(List<AuditEntry> entries) {
        Counter counter = entities.find(Counter.class, AUDIT, LockModeType.PESSIMISTIC_WRITE);
        if (counter == null) {
            counter = new Counter(AUDIT, 1);
            entities.persist(counter);
        }
        long id = counter.take(0, entries.size());
        for (AuditEntry entry : entries) {
            entry.setId(id++);
            entities.persist(entry);
        }
    }

    /**
     * The newest first.
     *
     * @param text   in the user, the operation or the subject, whatever the case of letters; "" for all
     * @param from   in milliseconds, like {@code until}; both included
     * @param before only entries with a smaller id
     */
    public List<AuditEntry> audit(String text, long from, long until, long before, int limit) {
        StringBuilder where = new StringBuilder("select a from AuditEntry a where a.id < :before and a.changedAt between :from and :until");
        if (!text.isEmpty()) {
            where.append(" and (lower(a.user) like :text escape '!' or lower(a.operation) like :text escape '!'")
                    .append(" or lower(a.subject) like :text escape '!')");
        }
        TypedQuery<AuditEntry> query = entities.createQuery(where.append(" order by a.id desc").toString(), AuditEntry.class)
            .setParameter("before", before).setParameter("from", from).setParameter("until", until).setMaxResults(limit);
        if (!text.isEmpty()) {
            String storable = ColumnText.fit(text, Integer.MAX_VALUE);
            query.setParameter("text", "%" + storable.toLowerCase(Locale.ROOT).replace("!", "!!").replace("%", "!%").replace("_", "!_") + "%");
        }
        return query.getResultList();
    }

    /** Deletes entries that are older than {@code before}, in milliseconds, and the oldest beyond {@code most}. */
    public void forgetAudit(long before, long most) {
        Counter counter = entities.find(Counter.class, AUDIT);
        if (counter != null) {
            entities.createQuery("delete from AuditEntry a where a.changedAt < :before or a.id <= :last")
                .setParameter("before", before).setParameter("last", counter.last() - most).executeUpdate();
        }
    }
}
