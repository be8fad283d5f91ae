package org.milena.broker.access;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.milena.broker.access.AccessStore.StoredToken;
import org.milena.broker.access.AccessStore.StoredUser;
import org.milena.broker.api.access.LoginRefusedException;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.cluster.SecurityLevel;
import org.milena.broker.handler.audit.AuditLog;
import org.milena.broker.text.Utf8;
import org.milena.broker.time.BrokerClock;

/** All users and tokens, in memory; a change goes to the store first. Thread-safe. */
final class UserDirectory implements Users {

    /** In the audit: changes of users and tokens. */
    static final Set<String> CHANGES = Set.of("CreateUser", "AlterUser", "DeleteUser", "SetPassword", "CreateToken", "RevokeToken");

    static final int SHORTEST_PASSWORD = 8;
    private static final int LONGEST_PASSWORD = 200;
    private static final int LONGEST_NAME = 100;
    private static final String NAMES = "A name has 1 to " + LONGEST_NAME + " characters, no colon, no control characters, and no blank at its ends";
    private static final int MOST_TOKENS = 100;
    private static final int LONGEST_LIMITS = 100_000;
    private static final Duration USE_IS_TOLD_TO = Duration.ofHours(1);
    private static final Logger LOG = System.getLogger(UserDirectory.class.getName());

    private final AccessStore store;
    private final BrokerClock clock;
    private final AuditLog audit;
    private final CompanyLogin company;
    private final Passwords passwords;
    private final SecurityLevel level;
    private final AtomicLong version = new AtomicLong();
    private final LoginThrottle throttle;
    private final Consumer<String> passwordSet;
    private final Map<String, StoredUser> users = new ConcurrentHashMap<>();
    private final Map<String, StoredToken> tokens = new ConcurrentHashMap<>();
    /** So many passwords are looked at at a time, and one of a user: a hash takes a tenth of a second of a processor. */
    private final Object[] turns = {new Object(), new Object(), new Object(), new Object()};

    /** @param passwordSet is told whose password was changed */
    UserDirectory(AccessStore store, BrokerClock clock, AuditLog audit, CompanyLogin company, Passwords passwords, SecurityLevel level,
                  Consumer<String> passwordSet) {
        this.level = level;
        this.store = store;
        this.clock = clock;
        this.audit = audit;
        this.company = company;
        this.passwords = passwords;
        this.throttle = new LoginThrottle(clock);
        this.passwordSet = passwordSet;
        refresh();
    }

    /** Reads what is in the store: another broker may have changed it. */
    final synchronized void refresh() {
        Map<String, StoredUser> storedUsers = new HashMap<>();
        store.users().forEach(user -> storedUsers.put(user.user().name(), user));
        Map<String, StoredToken> storedTokens = new HashMap<>();
        store.tokens().forEach(token -> storedTokens.put(token.hash(), token));
        for (StoredUser before : users.values()) {
            StoredUser now = storedUsers.get(before.user().name());
            if (now == null || !Objects.equals(now.password(), before.password())) {
                passwords.forget(before.password());
                passwordSet.accept(before.user().name());
            }
        }
        users.keySet().retainAll(storedUsers.keySet());
        users.putAll(storedUsers);
        version.incrementAndGet();
        tokens.keySet().retainAll(storedTokens.keySet());
        storedTokens.forEach((hash, stored) -> tokens.merge(hash, stored, UserDirectory::usedLater));
    }

    /** A use on this broker is known here first, and a use on another in the store. */
    private static StoredToken usedLater(StoredToken known, StoredToken stored) {
        Instant used = stored.token().usedAt();
        return used != null && (known.token().usedAt() == null || used.isAfter(known.token().usedAt())) ? stored : known;
    }

    // ---- logins

    /**
     * The console of earlier releases stored non-ASCII names and passwords as their UTF-8 bytes read as ISO-8859-1, so both spellings are tried.
     * They are not rewritten, because brokers of those releases may share the store. A wrong password counts against both names.
     */
    @Override
    public User login(String name, String password, String address) throws LoginRefusedException {
        List<String> names = spellings(name);
        int turn = name.chars().filter(each -> each < 0x80).reduce(0, (hash, each) -> 31 * hash + each); // the same for all spellings
        synchronized (turns[Math.floorMod(turn, turns.length)]) {
            long wait = names.stream().mapToLong(each -> throttle.waitMs(each, address)).max().orElseThrow();
            if (wait > 0) {
                throw new LoginRefusedException("There were too many wrong passwords. Try again in " + (wait + 999) / 1000 + " s",
                        Duration.ofMillis(wait));
            }
            Optional<User> user = match(names, password, passwords::matchedBefore).or(() -> match(names, password, passwords::matches));
            if (user.isPresent()) {
                names.stream().filter(each -> each.equals(user.get().name()) || !users.containsKey(each))
                        .forEach(each -> throttle.succeeded(each, address));
                return withRole(user.get());
            }
            throttle.failed(names, address);
            LOG.log(Level.WARNING, "A login as {0} from {1} was refused: wrong password",
                    names.stream().anyMatch(users::containsKey) ? name : "a user that is not there", String.valueOf(address));
            throw new LoginRefusedException("The name or the password is wrong", Duration.ZERO);
        }
    }

    private static List<String> spellings(String text) {
        return Stream.of(text, Utf8.asLatin1(text)).distinct().toList();
    }

    /** A failure costs the same number of comparisons whether or not the users exist. */
    private Optional<User> match(List<String> names, String password, BiPredicate<String, String> matches) {
        boolean possible = !password.isEmpty() && password.length() <= LONGEST_PASSWORD;
        for (String name : names) {
            StoredUser known = possible ? users.get(name) : null;
            for (String spelling : spellings(possible ? password : " ")) {
                if (matches.test(spelling, known == null ? null : known.password())) {
                    return Optional.of(known.user());
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public User loginByToken(String token, String address) throws LoginRefusedException {
        return authenticateToken(token, address).user();
    }

    @Override
    public Login authenticateToken(String token, String address) throws LoginRefusedException {
        Instant now = now();
        StoredToken known = tokens.get(Secrets.hash(token));
        StoredUser owner = known == null ? null : users.get(known.user());
        if (owner == null || known.token().expiresAt() != null && !known.token().expiresAt().isAfter(now)) {
            throw new LoginRefusedException("There is no such token, or it has expired", Duration.ZERO);
        }
        Instant used = known.token().usedAt();
        if (used == null || used.plus(USE_IS_TOLD_TO).isBefore(now)) {
            tokens.computeIfPresent(known.hash(), (hash, still) -> new StoredToken(still.user(), hash,
                    new Token(still.token().name(), still.token().createdAt(), still.token().expiresAt(), now)));
        }
        return new Login(withRole(owner.user()), known.token().expiresAt());
    }

    private static User withRole(User user) throws LoginRefusedException {
        if (user.role() == Role.NONE) {
            throw new LoginRefusedException(user.name() + " has no role, and can only log in on the Kafka port", Duration.ZERO);
        }
        return user;
    }

    Optional<org.milena.broker.authentication.Login> kafkaLogin(String token) {
        return Optional.ofNullable(tokens.get(Secrets.hash(token)))
                .filter(known -> known.token().expiresAt() == null || known.token().expiresAt().isAfter(now()))
                .map(known -> new org.milena.broker.authentication.Login(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, known.user()),
                        Principal.Source.STORED_USER, known.token().expiresAt() == null ? Long.MAX_VALUE : known.token().expiresAt().toEpochMilli(),
                        () -> !tokens.containsKey(known.hash())));
    }

    long version() {
        return version.get();
    }

    @Override
    public User loginByOidc(String name, Set<String> groups, String address) throws LoginRefusedException {
        Role role = company.role(name, groups);
        Optional<User> known = find(name).filter(user -> user.company() && user.role() == role);
        return known.isPresent() ? known.get() : enter(name, role, address);
    }

    @Override
    public Optional<User> loginByHeaders(Function<String, List<String>> headers, String address) throws LoginRefusedException {
        Optional<CompanyLogin.Identity> identity = company.identify(headers, address);
        return identity.isEmpty() ? Optional.empty() : Optional.of(loginByProxy(identity.get().name(), identity.get().groups(), address));
    }

    @Override
    public User loginByProxy(String name, Set<String> groups, String address) throws LoginRefusedException {
        Role role = company.role(name, groups);
        // A user that an earlier release stored under a garbled name must keep its limits and tokens.
        Optional<User> known = Stream.of(name, Utf8.asLatin1(name), Utf8.asSignExtended(name)).map(this::find).flatMap(Optional::stream)
                .filter(User::company).findFirst();
        if (known.isPresent() && known.get().role() == role) {
            return known.get();
        }
        return enter(known.map(User::name).orElse(name), role, address);
    }

    private synchronized User enter(String name, Role role, String address) throws LoginRefusedException {
        if (!isName(name)) {
            throw new LoginRefusedException("The company's proxy gives a name that can't be used. " + NAMES, Duration.ZERO);
        }
        StoredUser known = users.get(name);
        if (known != null && !known.user().company()) {
            throw new LoginRefusedException("There is a user " + name + " with a password. An administrator deletes that one first", Duration.ZERO);
        }
        Caller caller = new Caller(name, Caller.Origin.CONSOLE, address);
        User user = new User(name, role, known == null ? List.of() : known.user().topics(), known == null ? List.of() : known.user().groups(), true);
        change(caller, known == null ? "CreateUser" : "AlterUser", name, known == null ? null : inWords(known.user()), inWords(user),
                () -> put(new StoredUser(user, null, known == null ? now() : known.passwordChangedAt())));
        return user;
    }

    @Override
    public Optional<User> find(String name) {
        StoredUser known = users.get(name);
        return known == null ? Optional.empty() : Optional.of(known.user());
    }

    // ---- users

    @Override
    public List<User> list(Caller caller) {
        checkAdministrator(caller);
        return users.values().stream().map(StoredUser::user).sorted(Comparator.comparing(User::name)).toList();
    }

    @Override
    public synchronized void save(Caller caller, User user) {
        StoredUser known = users.get(user.name());
        User next = new User(user.name(), user.role(), user.topics(), user.groups(), known == null ? user.company() : known.user().company());
        change(caller, known == null ? "CreateUser" : "AlterUser", user.name(), known == null ? null : inWords(known.user()), inWords(next), () -> {
            checkAdministrator(caller);
            checkName(user.name());
            checkLimits(user);
            if (user.role() == Role.NONE && !level.olderBrokers().isEmpty()) {
                throw Refusals.invalid("A user without a role is not possible yet. Finish the rolling upgrade first");
            }
            if (known != null && user.role() != Role.ADMINISTRATOR) {
                checkNotTheLast(known);
            }
            put(new StoredUser(next, known == null ? null : known.password(), known == null ? now() : known.passwordChangedAt()));
        });
    }

    @Override
    public synchronized void update(Caller caller, Update update, Instant loginExpiry) {
        if (find(caller.name()).filter(user -> user.role() == Role.ADMINISTRATOR).isPresent()) {
            refreshBeforeChange();
        }
        String name = update.name();
        User before = find(name).orElse(new User(name, update.role(), List.of(), List.of(), false));
        User next = new User(name, update.role(), Objects.requireNonNullElse(update.topics(), before.topics()),
                Objects.requireNonNullElse(update.groups(), before.groups()), before.company());
        if (update.password() == null) {
            save(caller, next);
            return;
        }
        precheck(caller, "SetPassword", name, () -> {
            checkAdministrator(caller);
            checkPassword(next, update.password(), loginExpiry);
        });
        save(caller, next);
        setPassword(caller, name, update.password(), loginExpiry);
    }

    /** The limits that an update keeps may have been set on another broker a moment ago. */
    private void refreshBeforeChange() {
        try {
            refresh();
        } catch (RuntimeException e) {
            throw databaseFailure("Reading the users", e);
        }
    }

    private static void checkPassword(User user, String password, Instant loginExpiry) {
        if (loginExpiry != null) {
            throw Refusals.refused(Errors.CLUSTER_AUTHORIZATION_FAILED,
                    "A token that expires cannot set a password. Log in with a password, or use a token that does not expire");
        }
        if (user.company()) {
            throw Refusals.invalid(user.name() + " logs in by the company's proxy, and has no password here");
        }
        if (password.length() < SHORTEST_PASSWORD || password.length() > LONGEST_PASSWORD) {
            throw Refusals.refused(Errors.UNACCEPTABLE_CREDENTIAL, "A password has " + SHORTEST_PASSWORD + " to " + LONGEST_PASSWORD + " characters");
        }
    }

    @Override
    public void setPassword(Caller caller, String user, String password) {
        setPassword(caller, user, password, null);
    }

    @Override
    public synchronized void setPassword(Caller caller, String user, String password, Instant loginExpiry) {
        change(caller, "SetPassword", user, null, null, () -> {
            checkSelfOrAdministrator(caller, user);
            StoredUser known = known(user);
            checkPassword(known.user(), password, loginExpiry);
            put(new StoredUser(known.user(), passwords.hash(password), now()));
            passwords.forget(known.password());
        });
        passwordSet.accept(user);
    }

    @Override
    public Instant passwordChangedAt(String user) {
        StoredUser known = users.get(user);
        return known == null || known.user().role() == Role.NONE ? Instant.MAX : known.passwordChangedAt();
    }

    @Override
    public synchronized void delete(Caller caller, String user) {
        StoredUser known = users.get(user);
        change(caller, "DeleteUser", user, known == null ? null : inWords(known.user()), null, () -> {
            checkAdministrator(caller);
            checkNotTheLast(known(user));
            store.deleteUser(user);
            users.remove(user);
            tokens.values().removeIf(token -> token.user().equals(user));
            passwords.forget(known.password());
        });
    }

    /** For the server's own operator, who needs no login: makes the user an administrator without limits. */
    synchronized void makeAdministrator(Caller caller, String name, String password) {
        StoredUser known = users.get(name);
        User user = new User(name, Role.ADMINISTRATOR, List.of(), List.of(), false);
        change(caller, known == null ? "CreateUser" : "SetPassword", name, known == null ? null : inWords(known.user()), inWords(user),
                () -> put(new StoredUser(user, passwords.hash(password), now())));
    }

    /** As {@link #makeAdministrator}, unless another broker has just made the first user; says whether it did. */
    synchronized boolean makeFirstAdministrator(Caller caller, String name, String password) {
        StoredUser first = new StoredUser(new User(name, Role.ADMINISTRATOR, List.of(), List.of(), false), passwords.hash(password), now());
        if (!store.addFirst(first)) {
            refresh();
            return false;
        }
        change(caller, "CreateUser", name, null, inWords(first.user()), () -> users.put(name, first));
        return true;
    }

    boolean isEmpty() {
        return users.isEmpty();
    }

    private void put(StoredUser user) {
        store.save(user);
        users.put(user.user().name(), user);
    }

    // ---- tokens

    @Override
    public List<Token> tokens(Caller caller, String user) {
        checkSelfOrAdministrator(caller, user);
        return tokens.values().stream().filter(token -> token.user().equals(user)).map(StoredToken::token)
                .sorted(Comparator.comparing(Token::name)).toList();
    }

    @Override
    public String createToken(Caller caller, String user, String name, Instant expiresAt) {
        return createToken(caller, user, name, expiresAt, null);
    }

    @Override
    public synchronized String createToken(Caller caller, String user, String name, Instant expiresAt, Instant loginExpiry) {
        String secret = Secrets.newToken();
        change(caller, "CreateToken", name + " of " + user, null, expiresAt == null ? null : "expires=" + expiresAt, () -> {
            checkSelfOrAdministrator(caller, user);
            if (loginExpiry != null && (expiresAt == null || expiresAt.isAfter(loginExpiry))) {
                throw Refusals.refused(Errors.CLUSTER_AUTHORIZATION_FAILED,
                        "A token cannot create a token that outlives it. Set expiresAt to " + loginExpiry + " or earlier");
            }
            known(user);
            checkName(name);
            List<Token> others = tokens(caller, user);
            if (others.stream().anyMatch(token -> token.name().equals(name))) {
                throw Refusals.refused(Errors.DUPLICATE_RESOURCE, user + " has a token " + name
                        + " already: revoke it first, or choose another name");
            }
            if (others.size() >= MOST_TOKENS) {
                throw Refusals.invalid(user + " has " + MOST_TOKENS + " tokens already: revoke those that are not used");
            }
            StoredToken token = new StoredToken(user, Secrets.hash(secret), new Token(name, now(), expiresAt, null));
            store.add(token);
            tokens.put(token.hash(), token);
        });
        return secret;
    }

    @Override
    public synchronized void revokeToken(Caller caller, String user, String name) {
        change(caller, "RevokeToken", name + " of " + user, null, null, () -> {
            checkSelfOrAdministrator(caller, user);
            store.deleteToken(user, name);
            tokens.values().removeIf(token -> token.user().equals(user) && token.token().name().equals(name));
        });
    }

    /** Writes down when tokens were last used; from time to time. */
    void keepUse(Map<String, Instant> kept) {
        tokens.forEach((hash, token) -> {
            Instant used = token.token().usedAt();
            if (used != null && !used.equals(kept.get(hash))) {
                store.tokenUsed(token.user(), token.token().name(), used);
                kept.put(hash, used);
            }
        });
        kept.keySet().retainAll(tokens.keySet());
    }

    // ---- what holds

    /** Does it, and records it; also when it is refused. */
    private void change(Caller caller, String operation, String subject, String before, String after, Runnable work) {
        String result = "done";
        try {
            work.run();
        } catch (OperationException e) {
            result = e.error();
            throw e;
        } catch (RuntimeException e) {
            result = Errors.UNKNOWN_SERVER_ERROR.name();
            throw databaseFailure(operation + " of " + subject, e);
        } finally {
            version.incrementAndGet();
            audit.record(caller, operation, subject, before, after, result);
        }
    }

    /** Runs the checks of a change ahead of it, and records only a refusal. */
    private void precheck(Caller caller, String operation, String subject, Runnable checks) {
        try {
            checks.run();
        } catch (OperationException e) {
            audit.record(caller, operation, subject, null, null, e.error());
            throw e;
        }
    }

    private static OperationException databaseFailure(String action, RuntimeException cause) {
        LOG.log(Level.ERROR, action + " failed", cause);
        return Refusals.refused(Errors.UNKNOWN_SERVER_ERROR,
                "The metadata database failed, and nothing was changed. Try again: the server's log has more");
    }

    private void checkAdministrator(Caller caller) {
        Refusals.checkAdministrator(find(caller.name()), caller);
    }

    private void checkSelfOrAdministrator(Caller caller, String user) {
        if (!caller.name().equals(user) || !users.containsKey(user)) {
            checkAdministrator(caller);
        }
    }

    private StoredUser known(String user) {
        StoredUser known = users.get(user);
        if (known == null) {
            throw Refusals.refused(Errors.RESOURCE_NOT_FOUND, "There is no user " + user);
        }
        return known;
    }

    private void checkNotTheLast(StoredUser leaving) {
        if (canAdminister(leaving) && users.values().stream().filter(UserDirectory::canAdminister).count() == 1) {
            throw Refusals.refused(Errors.POLICY_VIOLATION, leaving.user().name()
                    + " is the last administrator who can log in: make another one first");
        }
    }

    private static boolean canAdminister(StoredUser user) {
        return user.user().role() == Role.ADMINISTRATOR && (user.password() != null || user.user().company());
    }

    private static void checkName(String name) {
        if (!isName(name)) {
            throw Refusals.invalid(NAMES);
        }
    }

    /** Basic authentication ends a name at a colon. */
    private static boolean isName(String name) {
        return !name.isBlank() && name.length() <= LONGEST_NAME && name.equals(name.strip()) && name.indexOf(':') < 0
                && !name.equals(Caller.ANONYMOUS) && isPlain(name);
    }

    private static boolean isPlain(String text) {
        return text.codePoints().noneMatch(each -> Character.isISOControl(each) || Character.getType(each) == Character.SURROGATE);
    }

    private static void checkLimits(User user) {
        for (List<String> prefixes : List.of(user.topics(), user.groups())) {
            if (prefixes.stream().anyMatch(prefix -> prefix.isEmpty() || !isPlain(prefix))
                    || prefixes.stream().mapToInt(String::length).sum() > LONGEST_LIMITS) {
                throw Refusals.invalid("A prefix has at least one character, and no control characters");
            }
        }
    }

    private static String inWords(User user) {
        return "role=" + user.role().name().toLowerCase(java.util.Locale.ROOT) + (user.topics().isEmpty() ? "" : ", topics=" + user.topics())
                + (user.groups().isEmpty() ? "" : ", groups=" + user.groups());
    }

    private Instant now() {
        return Instant.ofEpochMilli(clock.millis());
    }
}
