package org.milena.broker.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.milena.broker.api.access.User;
import org.milena.broker.authentication.Login;
import org.milena.broker.authentication.Step;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.authorizer.Service;
import org.milena.broker.authorizer.ServiceUse;

/**
 * The logins of the services, and of the users whose jobs they run (decisions 44 and 49). A login's name says whose it is, and its
 * password is an HMAC of the name under one secret of the cluster. That secret is created when a service is first used. Thread-safe.
 *
 * <p>A service's own login name is its prefix. A user's is {@code prefix/user id/digest of the user name/job in Base64/job id}, which is ASCII of a
 * bounded length without a colon, as Kafka's SCRAM client and HTTP Basic need it. An unbound login lacks the id; see {@link ServiceJobs}.
 */
public final class ServiceLogins {

    public static final String MECHANISM = ScramMechanism.SCRAM_SHA_512.mechanismName();
    /** In UTF-8 bytes. */
    public static final int LONGEST_JOB = 320;

    private static final ScramMechanism SCRAM = ScramMechanism.SCRAM_SHA_512;
    private static final int MOST_CACHED_KEYS = 1_000;
    private static final int KEY_BYTES = 32;
    private static final int NAME_DIGEST_LENGTH = 16;

    /** A login name with its password. */
    public record Credentials(String name, String password) {

        @Override
        public String toString() {
            return name;
        }
    }

    private final Accounts accounts;
    private final CatchUp catchUp;
    private final Map<String, List<ScramKeys>> keys = new ConcurrentHashMap<>();

    ServiceLogins(Accounts accounts, CatchUp catchUp) {
        this.accounts = accounts;
        this.catchUp = catchUp;
    }

    /** Whether the name can only be that of a service login. */
    public static boolean isLoginName(String name) {
        return Service.reserving(name) != null;
    }

    /** Whether a service has ever been used in this cluster, including just now at another broker. Does not block. */
    public CompletionStage<Boolean> areInUse() {
        return accounts.serviceSecret() != null ? CompletableFuture.completedFuture(true)
                : catchUp.await(false).thenApply(done -> accounts.serviceSecret() != null);
    }

    /** The grant of the stored user of this name. */
    public Optional<Grant> grantOf(String user) {
        return Optional.ofNullable(accounts.get(user)).map(Grant::of);
    }

    /** Empty if the user has been deleted. May block briefly, because another broker may just have created the user. */
    public Optional<User> userOf(Grant grant) {
        if (!isCurrent(grant)) {
            catchUp.await(false).join();
        }
        return Optional.ofNullable(accounts.get(grant.name())).filter(account -> Grant.of(account).equals(grant)).map(Account::user);
    }

    private boolean isCurrent(Grant grant) {
        Account account = accounts.get(grant.name());
        return account != null && account.stored().id() == grant.userId();
    }

    /** The jobs, with what other brokers have just changed. May block briefly. */
    public ServiceJobs jobs() {
        catchUp.await(false).join();
        return accounts.serviceJobs();
    }

    /**
     * Blocks on the store when a service is first used, and for a job's first login.
     *
     * @param grant null for the service's own login
     */
    public Credentials issue(ServiceUse use, Grant grant) {
        accounts.createServiceSecret();
        String name = grant == null ? use.service().prefix() : String.join("/", use.service().prefix(), Long.toHexString(grant.userId()),
                digest(grant.name()), use.job() == null ? "" : encode(use.job().getBytes(StandardCharsets.UTF_8)));
        if (grant != null) {
            boolean isSettled = use.job() == null && accounts.serviceJobs().stage(use.service()) != ServiceJobs.Stage.UNBOUND;
            ServiceJobs jobs = isSettled ? accounts.serviceJobs() : jobs();
            name += jobs.stage(use.service()) == ServiceJobs.Stage.UNBOUND ? "" : "/" + jobs.begin(use);
        }
        return new Credentials(name, password(name));
    }

    /** A signature that any broker of the cluster can verify. Blocks on the store when a service is first used. */
    public String sign(String text) {
        accounts.createServiceSecret();
        return encode(derive("signature", text));
    }

    /** May block briefly. */
    public boolean isSigned(String text, String signature) {
        return areInUse().toCompletableFuture().join() && isDerived("signature", text, signature);
    }

    /** Verifies credentials that were sent by HTTP. May block briefly. */
    public Optional<Login> verify(String name, String password) {
        return areInUse().toCompletableFuture().join() && isDerived("password", name, password) ? find(name).toCompletableFuture().join()
                : Optional.empty();
    }

    /** The login that the name stands for; empty if it is malformed, its user or job is gone, or no service has been used. Does not block. */
    CompletionStage<Optional<Login>> find(String name) {
        Optional<Login> known = resolve(name);
        return known.isPresent() ? CompletableFuture.completedFuture(known) : catchUp.await(false).thenApply(done -> resolve(name));
    }

    private Optional<Login> resolve(String name) {
        Service service = Service.reserving(name);
        String[] parts = name.split("/", -1);
        if (accounts.serviceSecret() == null || service == null || !parts[0].equals(service.prefix())) {
            return Optional.empty();
        }
        if (parts.length == 1) {
            return Optional.of(new Login(principal(name), Principal.Source.SERVICE, Login.NEVER, () -> false, new ServiceUse(service, null)));
        }
        if (parts.length != 4 && parts.length != 5) {
            return Optional.empty();
        }
        try {
            long id = Long.parseUnsignedLong(parts[1], 16);
            String job = parts[3].isEmpty() ? null : new String(Base64.getUrlDecoder().decode(parts[3]), StandardCharsets.UTF_8);
            ServiceUse use = new ServiceUse(service, job);
            BooleanSupplier valid = accounts.serviceJobs().validity(use, parts.length == 5 ? parts[4] : null);
            if (!valid.getAsBoolean()) {
                return Optional.empty();
            }
            return accounts.all().filter(account -> account.stored().id() == id && digest(account.name()).equals(parts[2])).findAny().map(Grant::of)
                    .map(grant -> new Login(principal(grant.name()), Principal.Source.STORED_USER, Login.NEVER,
                            () -> !isCurrent(grant) || !valid.getAsBoolean(), use));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /**
     * The SCRAM keys of a login that {@link #find} has found: one for each secret, all with the same salt. Hashing takes milliseconds, so it is
     * queued, and the result is cached.
     */
    CompletionStage<Step> withKeys(String name, String address, HashingQueue queue, Function<List<ScramKeys>, Step> then) {
        List<ScramKeys> cached = keys.get(name);
        return cached != null ? CompletableFuture.completedFuture(then.apply(cached)) : queue.submit(address, () -> then.apply(hash(name)));
    }

    private List<ScramKeys> hash(String name) {
        List<ScramKeys> computed = keys.get(name);
        if (computed == null) {
            byte[] salt = salt(name);
            computed = secrets().stream().map(secret -> encode(derive(secret, "password", name)))
                    .map(password -> ScramKeys.saltedPassword(SCRAM, Passwords.GENERATED_ITERATIONS, salt, password))
                    .map(salted -> ScramKeys.of(SCRAM, Passwords.GENERATED_ITERATIONS, salt, salted)).toList();
            if (keys.size() >= MOST_CACHED_KEYS) {
                keys.clear();
            }
            keys.put(name, computed);
        }
        return computed;
    }

    private byte[] salt(String name) {
        return Arrays.copyOf(derive("salt", name), Passwords.SALT_BYTES);
    }

    private String password(String name) {
        return encode(derive("password", name));
    }

    /** There are two while an operator rotates them. The first one issues, and all are accepted. */
    private List<String> secrets() {
        return List.of(accounts.serviceSecret().split(","));
    }

    private boolean isDerived(String purpose, String text, String given) {
        return secrets().stream().anyMatch(secret -> areEqual(encode(derive(secret, purpose, text)), given));
    }

    private byte[] derive(String purpose, String text) {
        return derive(secrets().get(0), purpose, text);
    }

    private static byte[] derive(String secret, String purpose, String text) {
        return Arrays.copyOf(ScramKeys.hmac(SCRAM, secret.getBytes(StandardCharsets.UTF_8), purpose + ":" + text), KEY_BYTES);
    }

    private static KafkaPrincipal principal(String name) {
        return new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name);
    }

    private static String digest(String user) {
        return Secrets.hash(user).substring(0, NAME_DIGEST_LENGTH);
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static boolean areEqual(String expected, String given) {
        return MessageDigest.isEqual(expected.getBytes(StandardCharsets.UTF_8), given.getBytes(StandardCharsets.UTF_8));
    }
}
