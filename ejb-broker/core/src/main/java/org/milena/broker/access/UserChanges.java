package org.milena.broker.access;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.access.AccessStore.StoredUser;
import org.milena.broker.api.access.InvalidUserNameException;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.handler.audit.AuditLog;
import org.milena.broker.time.BrokerClock;

/** What all changes of users have in common: the checks, the mutual exclusion and the audit. */
final class UserChanges {

    /** The operations in the audit that only administrators may see. */
    static final Set<String> OPERATIONS = Set.of("CreateUser", "AlterUser", "DeleteUser", "SetPassword", "CreateToken", "RevokeToken",
            "AlterUserScramCredentials");

    /** The wildcard of ACLs, the segments that clients remove from a URL's path, and the labels that the broker shows in place of a user. */
    static final List<String> RESERVED_NAMES = List.of("*", ".", "..", "<default>", "(application)", "(broker)", "(others)");

    static final int LONGEST_NAME = 512;
    static final String USER_NAMES = "A user name must have 1 to " + LONGEST_NAME + " characters, no control characters and no leading or trailing "
            + "space, and must not be " + Caller.ANONYMOUS;
    static final String MISLEADING_NAMES = "A user name must not begin or end with an invisible character, and must not be one of the reserved names "
            + String.join(" ", RESERVED_NAMES);

    private static final Pattern INVISIBLE_END = Pattern.compile("^[\\p{Z}\\p{Cf}]|[\\p{Z}\\p{Cf}]\\z");
    private static final int LONGEST_LIMITS = 100_000;
    private static final Logger LOG = System.getLogger(UserChanges.class.getName());

    private final Accounts accounts;
    private final AuditLog audit;
    private final FeatureGate features;
    private final BrokerClock clock;

    UserChanges(Accounts accounts, AuditLog audit, FeatureGate features, BrokerClock clock) {
        this.accounts = accounts;
        this.audit = audit;
        this.features = features;
        this.clock = clock;
    }

    /** Runs a change, one at a time, and records it even if it is refused. */
    void run(Caller caller, String operation, String subject, String before, String after, Runnable work) {
        String result = "done";
        try {
            unaudited(operation + " of " + subject, work);
        } catch (OperationException e) {
            result = e.error();
            throw e;
        } finally {
            audit.record(caller, operation, subject, before, after, result);
        }
    }

    /** @throws OperationException also if the database fails */
    void unaudited(String action, Runnable work) {
        try {
            synchronized (accounts) {
                work.run();
            }
        } catch (OperationException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, action + " failed", e);
            throw AccessErrors.refused(Errors.UNKNOWN_SERVER_ERROR,
                    "Nothing was changed, because the metadata database failed. Try again, or see the server log for the cause");
        }
    }

    /** Runs the checks of a change ahead of it, and records only a refusal. */
    void precheck(Caller caller, String operation, String subject, Runnable checks) {
        try {
            checks.run();
        } catch (OperationException e) {
            audit.record(caller, operation, subject, null, null, e.error());
            throw e;
        }
    }

    /** A user without credentials that is not stored yet. */
    StoredUser newUser(User user) {
        checkUserName(user.name());
        if (isMisleading(user.name()) && accounts.get(user.name()) == null) {
            throw AccessErrors.invalidUserName(MISLEADING_NAMES);
        }
        if (ServiceLogins.isLoginName(user.name())) {
            throw AccessErrors.invalidUserName("User names that begin with _milena-connect or _milena-sql are reserved for these services");
        }
        checkRole(user.role());
        return new StoredUser(user, null, now(), Secrets.randomId(), false, null);
    }

    Instant now() {
        return Instant.ofEpochMilli(clock.millis());
    }

    void checkAdministrator(Caller caller) {
        AccessErrors.checkAdministrator(accounts.user(caller.name()), caller);
    }

    void checkSelfOrAdministrator(Caller caller, String user) {
        if (!caller.name().equals(user) || accounts.get(user) == null) {
            checkAdministrator(caller);
        }
    }

    /** Returns {@code found} unless it is null. */
    static <T> T existing(String name, T found) {
        if (found == null) {
            throw AccessErrors.refused(Errors.RESOURCE_NOT_FOUND, "There is no user " + name);
        }
        return found;
    }

    /** A company user with this role and the limits of {@code known}, which may be null. */
    static User companyUser(String name, Role role, User known) {
        return new User(name, role, known == null ? List.of() : known.topics(), known == null ? List.of() : known.groups(), true);
    }

    static void checkCompanyUser(User known) {
        if (known != null && !known.company()) {
            throw AccessErrors.invalidRequest("A local user named " + known.name() + " already exists. An administrator must delete that user first");
        }
    }

    void checkNotTheLastAdministrator(String name) {
        if (accounts.all().filter(Account::canAdminister).map(Account::name).toList().equals(List.of(name))) {
            throw AccessErrors.refused(Errors.POLICY_VIOLATION,
                    name + " is the last administrator who can log in. Create another administrator first");
        }
    }

    /** See {@link FeatureGate#require}. */
    void require(Feature feature, String action) {
        try {
            features.require(feature, action);
        } catch (ApiException e) {
            throw AccessErrors.refused(Errors.forException(e), e.getMessage());
        }
    }

    void checkRole(Role role) {
        if (role == Role.NONE) {
            require(Feature.SECURITY, "A user without a role");
        }
    }

    void checkUserName(String name) {
        if (!isUserName(name)) {
            throw AccessErrors.invalidUserName(USER_NAMES);
        }
        if (!AccessStore.isNameValidInRelease02(name)) {
            try {
                require(Feature.SECURITY, "A user name with a colon or more than " + AccessStore.MAX_SIMPLE_NAME_LENGTH + " characters");
            } catch (OperationException e) {
                throw new InvalidUserNameException(e);
            }
        }
    }

    static boolean isUserName(String name) {
        return !name.isBlank() && name.length() <= LONGEST_NAME && name.equals(name.strip()) && !name.equals(Caller.ANONYMOUS) && isPlain(name);
    }

    /** Such a name is refused only for a new user, because earlier releases accepted it. */
    static boolean isMisleading(String name) {
        return RESERVED_NAMES.contains(name) || INVISIBLE_END.matcher(name).find();
    }

    static void checkTokenName(String name) {
        if (!isUserName(name) || !AccessStore.isNameValidInRelease02(name)) {
            throw AccessErrors.invalidRequest("A name must have 1 to " + AccessStore.MAX_SIMPLE_NAME_LENGTH
                    + " characters, no colon, no control characters and no "
                    + "leading or trailing space");
        }
    }

    static void checkLimits(User user) {
        for (List<String> prefixes : List.of(user.topics(), user.groups())) {
            if (prefixes.stream().anyMatch(prefix -> prefix.isEmpty() || !isPlain(prefix))
                    || prefixes.stream().mapToInt(String::length).sum() > LONGEST_LIMITS) {
                throw AccessErrors.invalidRequest("A prefix must not be empty or contain control characters");
            }
        }
    }

    static boolean isPlain(String text) {
        return text.codePoints().noneMatch(each -> Character.isISOControl(each) || Character.getType(each) == Character.SURROGATE);
    }

    /** For the audit; null for null. */
    static String describe(User user) {
        return user == null ? null : "role=" + user.role().name().toLowerCase(Locale.ROOT)
                + (user.topics().isEmpty() ? "" : ", topics=" + user.topics()) + (user.groups().isEmpty() ? "" : ", groups=" + user.groups());
    }
}
