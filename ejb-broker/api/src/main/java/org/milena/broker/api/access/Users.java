package org.milena.broker.api.access;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.milena.broker.api.operation.Caller;

/**
 * The users of the console, the REST API and the Kafka port, and their tokens. What alters them fails with an
 * {@link org.milena.broker.api.operation.OperationException} when the caller is no administrator, and is written to the audit.
 */
public interface Users {

    /** Wrong passwords slow down whoever tries, by user and by address. */
    User login(String name, String password, String address) throws LoginRefusedException;

    /** The user whose token this is. */
    User loginByToken(String token, String address) throws LoginRefusedException;

    /** Like {@link #loginByToken}, and also returns the token's expiry, which limits the credentials that its bearer may create. */
    default Login authenticateToken(String token, String address) throws LoginRefusedException {
        throw new UnsupportedOperationException("authenticateToken");
    }

    /**
     * A user whom a trusted proxy has logged in.
     *
     * @param groups as the proxy names them; the configuration maps them to roles
     */
    User loginByProxy(String name, Set<String> groups, String address) throws LoginRefusedException;

    /**
     * Logs in a user whom an OIDC provider has authenticated. It is stored as a {@link User#company} user, with the role that
     * {@code milena.login.roles} gives to its groups.
     *
     * @throws LoginRefusedException if no group has a role, the name is not valid, or a local user has that name
     */
    default User loginByOidc(String name, Set<String> groups, String address) throws LoginRefusedException {
        throw new UnsupportedOperationException("loginByOidc");
    }

    /**
     * The user whom a trusted proxy names in a request's headers, by {@link #loginByProxy}. Headers count only from the addresses that the
     * configuration names. To be asked for each request of a company user, also within a session: it is answered from memory while nothing has
     * changed.
     *
     * @param headers all values of a header, by its name; none when the request has no such header
     * @param address the peer's, as the server tells it
     * @return none when the configuration has no company login, or the request is not from such a proxy, or names nobody
     * @throws LoginRefusedException the proxy names a user to whom no role is given, or the headers contradict themselves
     */
    Optional<User> loginByHeaders(Function<String, List<String>> headers, String address) throws LoginRefusedException;

    /** The user as it is now; none when it was deleted. Answered from memory. */
    Optional<User> find(String name);

    /** All, by name. */
    List<User> list(Caller caller);

    /** Creates a user, or alters its role and limits. */
    void save(Caller caller, User user);

    /**
     * Creates a user, or alters the given parts of one. If the password is refused, nothing is changed.
     *
     * @param loginExpiry the caller's {@link Login#expiry}; a password is refused unless it is null
     */
    default void update(Caller caller, Update update, Instant loginExpiry) {
        throw new UnsupportedOperationException("update");
    }

    /**
     * Ends the user's sessions, too: those that asked for it before {@link #passwordChangedAt}. Users may set their own, administrators everybody's.
     */
    void setPassword(Caller caller, String user, String password);

    /**
     * Sets a password for a caller who may have logged in with a token.
     *
     * @param loginExpiry the caller's {@link Login#expiry}; the request is refused unless it is null
     */
    default void setPassword(Caller caller, String user, String password, Instant loginExpiry) {
        throw new UnsupportedOperationException("setPassword");
    }

    /**
     * Like {@link #setPassword(Caller, String, String, Instant)} with a random password, which makes logins on the Kafka port much cheaper.
     *
     * @return the password; it cannot be read again
     */
    default String generatePassword(Caller caller, String user, Instant loginExpiry) {
        throw new UnsupportedOperationException("generatePassword");
    }

    /**
     * Creates a user with {@link Role#NONE} and a random password. Refused if the name is taken.
     *
     * @param loginExpiry the caller's {@link Login#expiry}; the request is refused unless it is null
     * @return the password; it cannot be read again
     */
    default String createApplicationUser(Caller caller, String name, Instant loginExpiry) {
        throw new UnsupportedOperationException("createApplicationUser");
    }

    /** Sets whether a certificate, JWT, Kerberos or JAAS login with the user's name has the user's role and limits. */
    default void setLinked(Caller caller, String user, boolean linked) {
        throw new UnsupportedOperationException("setLinked");
    }

    /** How a user can log in on the Kafka port; for that user and for administrators. */
    default LoginMethods loginMethods(Caller caller, String user) {
        throw new UnsupportedOperationException("loginMethods");
    }

    /** When the password of a user was set; sessions that began before are over. {@link Instant#MAX} if the user cannot have a session. */
    Instant passwordChangedAt(String user);

    /** Refused for the last administrator. */
    void delete(Caller caller, String user);

    /** Tokens of a user; one's own, or as an administrator anybody's. */
    List<Token> tokens(Caller caller, String user);

    /**
     * Makes a token by which scripts act as the user.
     *
     * @param expiresAt null for never
     * @return the secret, which is told this once
     */
    String createToken(Caller caller, String user, String name, Instant expiresAt);

    /**
     * Creates a token for a caller who may have logged in with a token.
     *
     * @param loginExpiry the caller's {@link Login#expiry}; a token that would outlive it is refused
     */
    default String createToken(Caller caller, String user, String name, Instant expiresAt, Instant loginExpiry) {
        throw new UnsupportedOperationException("createToken");
    }

    /** The token is refused from now on. */
    void revokeToken(Caller caller, String user, String name);

    /**
     * An authenticated user.
     *
     * @param expiry when the token that was presented expires; null for a permanent token and for other credentials
     */
    record Login(User user, Instant expiry) {
    }

    /**
     * How a user can log in on the Kafka port.
     *
     * @param mechanisms the SASL mechanisms for which the user has a password or a valid token, whether or not a listener enables them
     * @param linked     see {@link #setLinked}
     */
    record LoginMethods(List<String> mechanisms, boolean linked) {

        public LoginMethods {
            mechanisms = List.copyOf(mechanisms);
        }
    }

    /**
     * A change of a user.
     *
     * @param topics   topic prefixes; null keeps the current ones, and an empty list removes the limit
     * @param groups   group prefixes, likewise
     * @param password null keeps the current one
     */
    record Update(String name, Role role, List<String> topics, List<String> groups, String password) {

        /** Omits the password. */
        @Override
        public String toString() {
            return "Update[name=" + name + ", role=" + role + ", topics=" + topics + ", groups=" + groups + "]";
        }
    }

    /**
     * A token without its secret.
     *
     * @param expiresAt null for never
     * @param usedAt    to the hour; null when it was not used yet
     */
    record Token(String name, Instant createdAt, Instant expiresAt, Instant usedAt) {
    }
}
