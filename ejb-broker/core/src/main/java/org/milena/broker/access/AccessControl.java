package org.milena.broker.access;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.milena.broker.acl.AclSet;
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.authorizer.AclAuthorizer;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.cluster.LevelGate;
import org.milena.broker.cluster.SecurityLevel;
import org.milena.broker.config.AuthorizerKeys;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.handler.audit.AuditLog;
import org.milena.broker.handler.audit.FormerState;
import org.milena.broker.time.BrokerClock;

/** Users, permissions and the audit of one broker, with the threads that wait for the database and hash passwords. */
public final class AccessControl implements AutoCloseable {

    /** The PBKDF2 iterations for a password that a person chose. */
    public static final int PASSWORD_ITERATIONS = Passwords.CHOSEN_ITERATIONS;

    static final String ADMIN_PASSWORD = "milena.admin.password";
    static final String RETENTION = "milena.audit.retention.ms";
    static final String MOST_ENTRIES = "milena.audit.max.entries";

    private static final long LOOK_MS = 1_000;
    private static final int LOOKS_A_TIDYING = 600;
    private static final int LOOKS_A_REFRESH = 60;
    private static final long PATIENCE_S = 10;
    private static final int HASHING_THREADS = 2;
    private static final Logger LOG = System.getLogger(AccessControl.class.getName());

    private final AccessStore store;
    private final BrokerConfig config;
    private final BrokerClock clock;
    private final ScheduledThreadPoolExecutor thread;
    /** These three start their threads with the first task. */
    private final ExecutorService credentialChanges;
    private final ExecutorService hashing;
    private final ScheduledThreadPoolExecutor catchUpThreads;
    private final AdministratorPassword administrator;
    private final StoredAudit trail;
    private final AuditLog audit;
    private final UserDirectory users;
    private final PasswordMechanisms mechanisms;
    private final AclAuthorizer authorizer;
    private final Map<String, Instant> keptUse = new HashMap<>();
    private int looks;
    private int looksAtOthers;
    /** Up to this entry of the audit, what others have changed is known here. */
    private long followed = -1;

    /**
     * Reads all users.
     *
     * @param former      what held before a change
     * @param consolePath where the console is on the server's web port
     * @throws org.apache.kafka.common.config.ConfigException names key, value and what is allowed
     */
    public AccessControl(AccessStore store, BrokerConfig config, BrokerClock clock, ThreadFactory threads, FormerState former, String consolePath,
                         SecurityLevel level, LevelGate release04, int passwordIterations) {
        this.store = store;
        this.config = config;
        this.clock = clock;
        CompanyLogin company = CompanyLogin.of(config);
        administrator = new AdministratorPassword(config.dataDir(), config.password(ADMIN_PASSWORD), consolePath,
                config.listenerConfigs().stream().anyMatch(listener -> listener.usesTls() || listener.usesSasl()));
        thread = new ScheduledThreadPoolExecutor(1, threads);
        credentialChanges = Executors.newFixedThreadPool(1, threads);
        hashing = Executors.newFixedThreadPool(HASHING_THREADS, threads);
        catchUpThreads = new ScheduledThreadPoolExecutor(2, threads);
        catchUpThreads.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        authorizer = new AclAuthorizer(new RoleAuthorizer(this::userOf, this::version), AuthorizerKeys.policy(config, AclSet.EMPTY), clock);
        trail = new StoredAudit(store, authorizer, thread);
        audit = new AuditLog(former, trail::add);
        Passwords passwords = new Passwords(passwordIterations);
        users = new UserDirectory(store, clock, audit, company, passwords, level, release04, credentialChanges, administrator::changed);
        mechanisms = new PasswordMechanisms(store, users, passwords, hashing);
    }

    /** The first start ever makes an administrator. */
    public void start() {
        administrator.makeFirst(users);
        thread.scheduleWithFixedDelay(this::lookAfter, LOOK_MS, LOOK_MS, TimeUnit.MILLISECONDS);
    }

    /** From now on other brokers that share the store change users, too. */
    public void followOthers() {
        users.catchUp().start(catchUpThreads);
        thread.scheduleWithFixedDelay(() -> {
            try {
                lookAtOthers();
            } catch (RuntimeException | Error e) { // the membership tells of a database that is away
                LOG.log(Level.DEBUG, "Users cannot be refreshed until the metadata database is reachable again", e);
            }
        }, LOOK_MS, LOOK_MS, TimeUnit.MILLISECONDS);
    }

    /** Who changes a user writes that into the audit. The entry may be missing, if that broker ended in between: so all are read now and then. */
    void lookAtOthers() {
        long audited = store.lastAudited();
        if (audited != followed || looksAtOthers % LOOKS_A_REFRESH == 0) {
            users.accounts().reload();
            followed = audited;
        } else {
            users.accounts().reloadIfChanged();
        }
        looksAtOthers++;
    }

    private void lookAfter() {
        try {
            administrator.resetIfAsked(users);
            trail.write();
            if (looks++ % LOOKS_A_TIDYING == 0) {
                audit.summarizeProducedRecords();
                tidy();
            }
            users.passwordChanges().convertLegacyHashes();
        } catch (RuntimeException | Error e) { // the next look may succeed
            LOG.log(Level.WARNING, "The periodic maintenance of users and the audit log failed and will be retried", e);
        }
    }

    /** Writes down when tokens were used, and deletes old entries of the audit. */
    public synchronized void tidy() {
        users.accounts().storeTokenUse(keptUse);
        trail.forget(Instant.ofEpochMilli(clock.millis() - config.longValue(RETENTION)), config.longValue(MOST_ENTRIES));
    }

    public Users users() {
        return users;
    }

    /** The stored user whose role applies to the principal; for an external login only if that user is linked. Answered from memory. */
    public Optional<User> userOf(Principal principal) {
        Account account = principal.source() == Principal.Source.NONE || principal.source() == Principal.Source.SERVICE ? null
                : users.accounts().get(principal.name());
        boolean applies = account != null && (principal.source() == Principal.Source.STORED_USER || account.stored().linked());
        return applies ? Optional.of(account.user()) : Optional.empty();
    }

    /** Changes whenever {@link #userOf} may return something else, after the change is visible. Read it first when caching a decision. */
    public long version() {
        return users.accounts().version();
    }

    public ServiceTokens serviceTokens() {
        return users.serviceTokens();
    }

    public ServiceLogins serviceLogins() {
        return users.serviceLogins();
    }

    public PasswordMechanisms mechanisms() {
        return mechanisms;
    }

    public ScramCredentialApis scramApis() {
        return new ScramCredentialApis(users, new ScramCredentials(users.accounts(), users.changes(), administrator::changed), this::userOf,
                credentialChanges);
    }

    public AuditTrail trail() {
        return trail;
    }

    public AclAuthorizer authorizer() {
        return authorizer;
    }

    public AuditLog audit() {
        return audit;
    }

    /** What a list may show that is made without a request. */
    public NameLimits limits(Caller caller) {
        return new Authorization(authorizer, Principal.of(caller)).nameLimits();
    }

    /** Writes down what still waits. Interrupts nothing at first: H2 closes its file when it is interrupted. */
    @Override
    public void close() throws InterruptedException {
        thread.setContinueExistingPeriodicTasksAfterShutdownPolicy(false);
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        List<ExecutorService> executors = List.of(hashing, catchUpThreads, credentialChanges, thread);
        executors.forEach(ExecutorService::shutdown);
        hashing.shutdownNow(); // never uses the store
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        boolean stopped = true;
        for (ExecutorService executor : executors) {
            stopped &= executor.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
        users.catchUp().stop();
        audit.summarizeProducedRecords();
        if (stopped) {
            trail.write();
            users.accounts().storeTokenUse(keptUse);
        } else {
            LOG.log(Level.WARNING, "The latest audit entries may not be stored, because the metadata database does not respond. "
                    + "The server log has them");
            executors.forEach(ExecutorService::shutdownNow);
        }
    }
}
