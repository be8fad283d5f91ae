package org.milena.broker.access;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users.Token;
import org.milena.broker.handler.audit.AuditedChange;

/** An in-memory {@link AccessStore} (users, tokens, secrets and the audit log), for brokers in tests. Thread-safe. */
public class MemoryAccessStore implements AccessStore {

    private final Map<String, StoredUser> users = new TreeMap<>();
    private final Map<String, StoredToken> tokens = new TreeMap<>();
    private final List<AuditedChange> audit = new ArrayList<>();
    private final Map<String, String> secrets = new TreeMap<>();
    private long userChanges;
    private long lastAuditId;

    /** Adds an administrator who cannot log in. This saves the time that a starting broker would take to generate its first administrator. */
    public void addAdministrator(String name) {
        save(new StoredUser(new User(name, Role.ADMINISTRATOR, List.of(), List.of(), false), null, Instant.EPOCH));
    }

    /** A hook through which a subclass simulates a database failure. {@link #users} and {@link #tokens} do not call it. */
    void checkAvailable() {
        // Memory is always available.
    }

    @Override
    public synchronized List<StoredUser> users() {
        return List.copyOf(users.values());
    }

    @Override
    public synchronized boolean addFirstUser(StoredUser user) {
        if (!users.isEmpty()) {
            return false;
        }
        save(user);
        return true;
    }

    @Override
    public synchronized long userChangeCount() {
        checkAvailable();
        return userChanges;
    }

    @Override
    public synchronized StoredUser update(String name, UnaryOperator<StoredUser> change) {
        checkAvailable();
        StoredUser next = users.compute(name, (key, stored) -> change.apply(stored));
        tokens.values().removeIf(token -> next == null && token.user().equals(name));
        userChanges++;
        return next;
    }

    @Override
    public synchronized String getOrCreateSecret(String name, String initial) {
        checkAvailable();
        return secrets.computeIfAbsent(name, key -> initial);
    }

    @Override
    public synchronized String findSecret(String name) {
        checkAvailable();
        return secrets.get(name);
    }

    @Override
    public synchronized Map<String, String> secrets(String prefix) {
        checkAvailable();
        Map<String, String> found = new TreeMap<>(secrets);
        found.keySet().removeIf(name -> !name.startsWith(prefix));
        return found;
    }

    @Override
    public synchronized String updateSecret(String name, UnaryOperator<String> change) {
        checkAvailable();
        userChanges++;
        return secrets.compute(name, (key, stored) -> change.apply(stored));
    }

    @Override
    public synchronized List<StoredToken> tokens() {
        return List.copyOf(tokens.values());
    }

    @Override
    public synchronized void addToken(StoredToken token) {
        checkAvailable();
        tokens.put(token.hash(), token);
        userChanges++;
    }

    @Override
    public synchronized void deleteToken(String user, String name) {
        checkAvailable();
        tokens.values().removeIf(token -> token.user().equals(user) && token.token().name().equals(name));
        userChanges++;
    }

    @Override
    public synchronized void recordTokenUse(String user, String name, Instant at) {
        checkAvailable();
        tokens.replaceAll((hash, token) -> !token.user().equals(user) || !token.token().name().equals(name) ? token
                : new StoredToken(user, hash, new Token(name, token.token().createdAt(), token.token().expiresAt(), at)));
    }

    @Override
    public synchronized void appendAudit(List<AuditedChange> changes) {
        checkAvailable();
        for (AuditedChange change : changes) {
            Entry entry = change.entry();
            audit.add(0, new AuditedChange(new Entry(++lastAuditId, entry.at(), entry.user(), entry.address(), entry.origin(), entry.operation(),
                    entry.subject(), entry.before(), entry.after(), entry.result()), change.topic(), change.group()));
        }
    }

    @Override
    public synchronized long lastAuditId() {
        checkAvailable();
        return lastAuditId;
    }

    @Override
    public synchronized List<Entry> searchAudit(Query query) {
        checkAvailable();
        return audit.stream().map(AuditedChange::entry).filter(entry -> entry.id() < query.before()).filter(entry -> Stream.of(entry.user(),
                entry.operation(), entry.subject()).anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(query.text().toLowerCase(Locale.ROOT))))
                .filter(entry -> query.from() == null || entry.at().toEpochMilli() >= query.from().toEpochMilli())
                .filter(entry -> query.until() == null || entry.at().toEpochMilli() <= query.until().toEpochMilli())
                .limit(query.limit()).toList();
    }

    @Override
    public synchronized List<AuditedChange> latestAuditEntries(int count) {
        checkAvailable();
        return audit.stream().limit(count).toList();
    }

    @Override
    public synchronized void pruneAudit(Instant before, long maxEntries) {
        checkAvailable();
        audit.removeIf(change -> change.entry().at().isBefore(before) || change.entry().id() <= lastAuditId - maxEntries);
    }
}
