package org.milena.broker.ejb;

import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.milena.broker.access.AccessStore;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users.Token;
import org.milena.broker.handler.audit.AuditedChange;
import org.milena.persistence.AccessRepository;
import org.milena.persistence.AccessToken;
import org.milena.persistence.AuditEntry;
import org.milena.persistence.ClusterRepository;
import org.milena.persistence.ConsoleUser;
import org.milena.persistence.Database;

/** Users, tokens and the audit in the relational database. */
public final class DatabaseAccessStore implements AccessStore {

    private final Database database;

    public DatabaseAccessStore(Database database) {
        this.database = database;
    }

    private void change(Consumer<AccessRepository> work) {
        database.callDurably(entities -> {
            work.accept(new AccessRepository(entities));
            return null;
        });
    }

    @Override
    public List<StoredUser> users() {
        return database.call(entities -> new AccessRepository(entities).users().stream().map(DatabaseAccessStore::user).toList());
    }

    private static StoredUser user(ConsoleUser stored) {
        return new StoredUser(new User(stored.getName(), Role.valueOf(stored.getRole()), stored.getTopics(), stored.getGroups(), stored.isCompany()),
            stored.getPassword(), Instant.ofEpochMilli(stored.getPasswordChangedAt()));
    }

    @Override
    public boolean addFirst(StoredUser user) {
        return database.callDurably(entities -> {
            new ClusterRepository(entities).takeTurn(true);
            AccessRepository repository = new AccessRepository(entities);
            boolean isFirst = repository.users().isEmpty();
            if (isFirst) {
                save(repository, user);
            }
            return isFirst;
        });
    }

    @Override
    public void save(StoredUser user) {
        change(repository -> save(repository, user));
    }

    private static void save(AccessRepository repository, StoredUser user) {
        ConsoleUser stored = repository.user(user.user().name());
        stored.permit(user.user().role().name(), user.user().topics(), user.user().groups());
        stored.identify(user.user().company(), user.password(), user.passwordChangedAt().toEpochMilli());
    }

    @Override
    public void deleteUser(String name) {
        change(repository -> repository.deleteUser(name));
    }

    @Override
    public List<StoredToken> tokens() {
        return database.call(entities -> new AccessRepository(entities).tokens().stream().map(stored -> new StoredToken(stored.getKey().user(),
            stored.getHash(), new Token(stored.getKey().name(), Instant.ofEpochMilli(stored.getCreatedAt()), instant(stored.getExpiresAt()),
            instant(stored.getUsedAt())))).toList());
    }

    @Override
    public void add(StoredToken token) {
        change(repository -> repository.add(new AccessToken(new AccessToken.Key(token.user(), token.token().name()), token.hash(),
            token.token().createdAt().toEpochMilli(), millis(token.token().expiresAt()), millis(token.token().usedAt()))));
    }

    @Override
    public void deleteToken(String user, String name) {
        change(repository -> repository.deleteToken(new AccessToken.Key(user, name)));
    }

    @Override
    public void tokenUsed(String user, String name, Instant at) {
        change(repository -> repository.tokenUsed(new AccessToken.Key(user, name), at.toEpochMilli()));
    }

    // ---- the audit

    @Override
    public void append(List<AuditedChange> changes) {
        change(repository -> repository.append(changes.stream().map(DatabaseAccessStore::stored).toList()));
    }

    private static AuditEntry stored(AuditedChange change) {
        Entry entry = change.entry();
        return new AuditEntry(entry.at().toEpochMilli(), new AuditEntry.Author(entry.user(), entry.address(), entry.origin(), entry.operation()),
            new AuditEntry.Change(entry.subject(), entry.before(), entry.after(), entry.result(), change.topic(), change.group()));
    }

    @Override
    public long lastAudited() {
        return database.last(AccessRepository.AUDIT);
    }

    @Override
    public List<Entry> audit(Query query) {
        return find(query).stream().map(DatabaseAccessStore::entry).toList();
    }

    @Override
    public List<AuditedChange> latest(int count) {
        return find(new Query("", null, null, Long.MAX_VALUE, count)).stream()
            .map(found -> new AuditedChange(entry(found), found.getChange().topic(), found.getChange().group())).toList();
    }

    private List<AuditEntry> find(Query query) {
        long from = query.from() == null ? 0 : query.from().toEpochMilli();
        long until = query.until() == null ? Long.MAX_VALUE : query.until().toEpochMilli();
        return database.call(entities -> new AccessRepository(entities).audit(query.text(), from, until, query.before(), query.limit()));
    }

    private static Entry entry(AuditEntry found) {
        AuditEntry.Author author = found.getAuthor();
        AuditEntry.Change change = found.getChange();
        return new Entry(found.getId(), Instant.ofEpochMilli(found.getChangedAt()), author.user(), author.address(), author.origin(),
            author.operation(), change.subject(), change.before(), change.after(), change.result());
    }

    @Override
    public void forgetAudit(Instant before, long most) {
        change(repository -> repository.forgetAudit(before.toEpochMilli(), most));
    }

    private static Instant instant(Long millis) {
        return millis == null ? null : Instant.ofEpochMilli(millis);
    }

    private static Long millis(Instant instant) {
        return instant == null ? null : instant.toEpochMilli();
    }
}
