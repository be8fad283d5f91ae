package org.milena.persistence;

import java.util.List;

/**
 * Takes users, tokens and the audit along into a new database. Topics and settings need no such thing: they are found beside the logs.
 */
public final class AccessCopy {

    private static final int AT_A_TIME = 1000;

    private AccessCopy() {
    }

    /** Whether the database has never had a user: each first start makes one. */
    public static boolean isWanted(Database to) {
        return to.<Boolean>call(entities -> new AccessRepository(entities).users().isEmpty());
    }

    /** The users come last, and at once: a copy that was interrupted is still wanted, and begins anew. Returns how many users there are. */
    public static int run(Database from, Database to) {
        to.call(entities -> entities.createQuery("delete from AuditEntry").executeUpdate());
        for (List<AuditEntry> page = audit(from, 0); !page.isEmpty(); page = audit(from, page.get(page.size() - 1).getId())) {
            List<AuditEntry> copies = page.stream().map(entry -> new AuditEntry(entry.getChangedAt(), entry.getAuthor(), entry.getChange())).toList();
            to.call(entities -> {
                new AccessRepository(entities).append(copies);
                return null;
            });
        }
        List<ConsoleUser> users = from.call(entities -> new AccessRepository(entities).users());
        List<AccessToken> tokens = from.call(entities -> new AccessRepository(entities).tokens());
        List<UserCredential> credentials = from.call(entities -> new AccessRepository(entities).credentials());
        List<UserIdentity> identities = from.call(entities -> new AccessRepository(entities).identities());
        List<SharedSecret> secrets = from.call(entities -> Rows.of(SharedSecret.class, entities).toList());
        return to.callDurably(entities -> {
            AccessRepository repository = new AccessRepository(entities);
            for (ConsoleUser user : users) {
                ConsoleUser copy = repository.user(user.getName());
                copy.permit(user.getRole(), user.getTopics(), user.getGroups());
                copy.identify(user.isCompany(), user.getPassword(), user.getPasswordChangedAt());
            }
            entities.flush();
            credentials.forEach(entities::merge);
            identities.forEach(entities::merge);
            secrets.forEach(entities::merge);
            tokens.forEach(token -> repository.add(new AccessToken(token.getKey(), token.getHash(), token.getCreatedAt(), token.getExpiresAt(),
                token.getUsedAt())));
            return users.size();
        });
    }

    private static List<AuditEntry> audit(Database database, long after) {
        return database.call(entities -> entities.createQuery("select a from AuditEntry a where a.id > :after order by a.id", AuditEntry.class)
            .setParameter("after", after).setMaxResults(AT_A_TIME).getResultList());
    }
}
