package org.milena.broker.ejb;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.milena.broker.access.AccessStore;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.broker.api.access.OidcIdentity;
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
import org.milena.persistence.UserCredential;
import org.milena.persistence.UserIdentity;

/**
 * Stores users, tokens, shared secrets and the audit trail in the metadata database. Each write is on disk when its method returns.
 *
 * <p>A change to users or tokens, other than recording a token's use, begins with {@code countUserChange()}. That increments the counter that
 * {@link #userChangeCount} reads, and locks the counter's row, so these changes run one at a time across all brokers. A user's {@code company} flag
 * marks a single sign-on user.
 */
public final class DatabaseAccessStore implements AccessStore {

    private final Database database;

    public DatabaseAccessStore(Database database) {
        this.database = database;
    }

    private void write(Consumer<AccessRepository> work) {
        database.callDurably(entities -> {
            work.accept(new AccessRepository(entities));
            return null;
        });
    }

    /**
     * Returns the primary key of a user. A name that release 0.2 cannot store, because it is too long or contains a colon, is replaced by its digest.
     * The digest's prefix contains a colon, so it never collides with a name that is stored as is.
     */
    private static String userKey(String name) {
        return AccessStore.isNameValidInRelease02(name) ? name : "sha256:" + digest(name);
    }

    private static String digest(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This JVM lacks SHA-256", e);
        }
    }

    private static Map<String, UserCredential> credentials(AccessRepository repository) {
        return repository.credentials().stream().collect(Collectors.toMap(UserCredential::getUser, each -> each));
    }

    @Override
    public List<StoredUser> users() {
        return database.read(entities -> {
            AccessRepository repository = new AccessRepository(entities);
            Map<String, UserCredential> credentials = credentials(repository);
            Map<String, UserIdentity> identities = repository.identities().stream().collect(Collectors.toMap(UserIdentity::getUser, each -> each));
            return repository.users().stream().map(stored -> user(stored, credentials.get(stored.getName()), identities.get(stored.getName())))
                .toList();
        });
    }

    /**
     * @param credential holds the user's full name and SCRAM data; null for a user that was written only by an earlier release
     * @param identity   the user's OIDC identity, or null if there is none
     */
    private static StoredUser user(ConsoleUser stored, UserCredential credential, UserIdentity identity) {
        User user = new User(credential == null ? stored.getName() : credential.getFullName(), Role.valueOf(stored.getRole()), stored.getTopics(),
            stored.getGroups(), stored.isCompany());
        Instant changedAt = Instant.ofEpochMilli(stored.getPasswordChangedAt());
        return credential == null ? new StoredUser(user, stored.getPassword(), changedAt)
            : new StoredUser(user, stored.getPassword(), changedAt, credential.getUserId(), credential.isLinked(), credential.getScram(),
                identity == null ? null : binding(identity));
    }

    /** Converts a user's link to an OIDC identity. The token ceiling is the highest role that tokens from before the link may have. */
    private static Binding binding(UserIdentity stored) {
        return new Binding(new OidcIdentity(stored.getIssuer(), stored.getSubject()),
            stored.getTokenCeiling() == null ? null : Role.valueOf(stored.getTokenCeiling()));
    }

    @Override
    public long userChangeCount() {
        return database.last(AccessRepository.USER_CHANGE_COUNTER);
    }

    @Override
    public boolean addFirstUser(StoredUser user) {
        return database.callDurably(entities -> {
            AccessRepository repository = new AccessRepository(entities);
            repository.countUserChange();
            new ClusterRepository(entities).takeTurn(true); // waits for the controller row's lock, which earlier releases take for this step
            boolean isFirst = repository.users().isEmpty();
            if (isFirst) {
                save(repository, user);
            }
            return isFirst;
        });
    }

    @Override
    public StoredUser update(String name, UnaryOperator<StoredUser> change) {
        String key = userKey(name);
        return database.callDurably(entities -> {
            AccessRepository repository = new AccessRepository(entities);
            repository.countUserChange();
            ConsoleUser stored = repository.findUser(key);
            StoredUser next = change.apply(stored == null ? null : user(stored, repository.findCredential(key), repository.findIdentity(key)));
            if (next != null) {
                save(repository, next);
            } else if (stored != null) {
                repository.deleteUser(key);
            }
            return next;
        });
    }

    private static void save(AccessRepository repository, StoredUser user) {
        String name = user.user().name();
        ConsoleUser stored = repository.findOrCreateUser(userKey(name));
        stored.setPermissions(user.user().role().name(), user.user().topics(), user.user().groups());
        stored.setLogin(user.user().company(), user.legacyPasswordHash(), user.passwordChangedAt().toEpochMilli());
        repository.save(new UserCredential(stored.getName(), name, user.id(), user.linked(), user.scramKeys()));
        if (user.binding() == null) {
            repository.unbind(stored.getName());
        } else {
            OidcIdentity identity = user.binding().identity();
            Role ceiling = user.binding().tokenCeiling();
            repository.bind(new UserIdentity(stored.getName(), identity.issuer(), identity.subject(),
                digest(identity.issuer() + "\n" + identity.subject()), ceiling == null ? null : ceiling.name()));
        }
    }

    @Override
    public String getOrCreateSecret(String name, String initial) {
        return database.callDurably(entities -> new AccessRepository(entities).findOrCreateSecret(name, initial));
    }

    @Override
    public String findSecret(String name) {
        return database.read(entities -> new AccessRepository(entities).findSecret(name));
    }

    @Override
    public Map<String, String> secrets(String prefix) {
        return database.read(entities -> new AccessRepository(entities).secretsWithPrefix(prefix));
    }

    @Override
    public String updateSecret(String name, UnaryOperator<String> change) {
        return database.callDurably(entities -> {
            AccessRepository repository = new AccessRepository(entities);
            repository.countUserChange();
            String next = change.apply(repository.findSecret(name));
            repository.setSecret(name, next);
            return next;
        });
    }

    @Override
    public List<StoredToken> tokens() {
        return database.read(entities -> {
            AccessRepository repository = new AccessRepository(entities);
            Map<String, UserCredential> credentials = credentials(repository);
            return repository.tokens().stream().map(stored -> token(stored, credentials.get(stored.getKey().user()))).toList();
        });
    }

    private static StoredToken token(AccessToken stored, UserCredential owner) {
        return new StoredToken(owner == null ? stored.getKey().user() : owner.getFullName(), stored.getHash(), new Token(stored.getKey().name(),
            Instant.ofEpochMilli(stored.getCreatedAt()), instant(stored.getExpiresAt()), instant(stored.getUsedAt())));
    }

    @Override
    public void addToken(StoredToken token) {
        write(repository -> {
            repository.countUserChange();
            repository.add(new AccessToken(new AccessToken.Key(userKey(token.user()), token.token().name()), token.hash(),
                token.token().createdAt().toEpochMilli(), millis(token.token().expiresAt()), millis(token.token().usedAt())));
        });
    }

    @Override
    public void deleteToken(String user, String name) {
        write(repository -> {
            repository.countUserChange();
            repository.deleteToken(new AccessToken.Key(userKey(user), name));
        });
    }

    @Override
    public void recordTokenUse(String user, String name, Instant at) {
        write(repository -> repository.recordTokenUse(new AccessToken.Key(userKey(user), name), at.toEpochMilli()));
    }

    // ---- audit trail

    @Override
    public void appendAudit(List<AuditedChange> changes) {
        write(repository -> repository.append(changes.stream().map(DatabaseAccessStore::toEntity).toList()));
    }

    private static AuditEntry toEntity(AuditedChange change) {
        Entry entry = change.entry();
        return new AuditEntry(entry.at().toEpochMilli(), new AuditEntry.Author(entry.user(), entry.address(), entry.origin(), entry.operation()),
            new AuditEntry.Change(entry.subject(), entry.before(), entry.after(), entry.result(), change.topic(), change.group()));
    }

    @Override
    public long lastAuditId() {
        return database.last(AccessRepository.AUDIT_COUNTER);
    }

    @Override
    public List<Entry> searchAudit(Query query) {
        return find(query).stream().map(DatabaseAccessStore::entry).toList();
    }

    @Override
    public List<AuditedChange> latestAuditEntries(int count) {
        return find(new Query("", null, null, Long.MAX_VALUE, count)).stream()
            .map(found -> new AuditedChange(entry(found), found.getChange().topic(), found.getChange().group())).toList();
    }

    private List<AuditEntry> find(Query query) {
        long from = query.from() == null ? 0 : query.from().toEpochMilli();
        long until = query.until() == null ? Long.MAX_VALUE : query.until().toEpochMilli();
        return database.call(entities -> new AccessRepository(entities).searchAudit(query.text(), from, until, query.before(), query.limit()));
    }

    private static Entry entry(AuditEntry found) {
        AuditEntry.Author author = found.getAuthor();
        AuditEntry.Change change = found.getChange();
        return new Entry(found.getId(), Instant.ofEpochMilli(found.getChangedAt()), author.user(), author.address(), author.origin(),
            author.operation(), change.subject(), change.before(), change.after(), change.result());
    }

    @Override
    public void pruneAudit(Instant before, long maxEntries) {
        write(repository -> repository.pruneAudit(before.toEpochMilli(), maxEntries));
    }

    private static Instant instant(Long millis) {
        return millis == null ? null : Instant.ofEpochMilli(millis);
    }

    private static Long millis(Instant instant) {
        return instant == null ? null : instant.toEpochMilli();
    }
}
