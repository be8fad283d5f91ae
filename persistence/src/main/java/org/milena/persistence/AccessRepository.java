package org.milena.persistence;

import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.TypedQuery;
import java.util.List;
import java.util.Locale;

/** Users, their tokens and the audit, within the transaction of the entity manager. */
public record AccessRepository(EntityManager entities) {

    /** The counter of its entries. */
    public static final String AUDIT = "audit";

    public List<ConsoleUser> users() {
        return Rows.of(ConsoleUser.class, entities).toList();
    }

    /** The user of that name; a new one, stored with the transaction, when there is none. */
    public ConsoleUser user(String name) {
        ConsoleUser stored = entities.find(ConsoleUser.class, name);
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
