package org.milena.persistence;

import java.util.List;

/**
 * Copies console users, their credentials and tokens, shared secrets and the audit log into a new metadata database. Topics and configs need no copy,
 * because they are recovered from the log directories.
 */
public final class AccessDataCopier {

    private static final int PAGE_SIZE = 1000;

    private AccessDataCopier() {
    }

    /** Returns whether the target database has no users. If so, no broker has finished starting on it, because the first start creates a user. */
    public static boolean isNeeded(Database to) {
        return to.<Boolean>call(entities -> new AccessRepository(entities).users().isEmpty());
    }

    /**
     * Copies the audit log first, and then everything else in one transaction. An interrupted copy therefore leaves no users, and is repeated from
     * the beginning.
     *
     * @return the number of users
     */
    public static int copy(Database from, Database to) {
        to.call(entities -> entities.createQuery("delete from AuditEntry").executeUpdate());
        for (List<AuditEntry> page = auditPage(from, 0); !page.isEmpty(); page = auditPage(from, page.get(page.size() - 1).getId())) {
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
                ConsoleUser copy = repository.findOrCreateUser(user.getName());
                copy.setPermissions(user.getRole(), user.getTopics(), user.getGroups());
                copy.setLogin(user.isCompany(), user.getPassword(), user.getPasswordChangedAt());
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

    private static List<AuditEntry> auditPage(Database database, long afterId) {
        return database.call(entities -> entities.createQuery("select a from AuditEntry a where a.id > :after order by a.id", AuditEntry.class)
            .setParameter("after", afterId).setMaxResults(PAGE_SIZE).getResultList());
    }
}
