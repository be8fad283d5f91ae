package org.milena.web.login;

import jakarta.servlet.http.HttpServletRequest;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import org.milena.broker.api.access.LoginRefusedException;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.access.Users.Login;

/** The {@code Authorization} header of a request: a Bearer token, or a Basic user name and password. The scheme is empty if there is no header. */
record Credentials(String scheme, String value) {

    static Credentials of(HttpServletRequest request) {
        String header = request.getHeader("Authorization");
        if (header == null) {
            return new Credentials("", "");
        }
        String[] parts = header.strip().split("\\s+", 2);
        return new Credentials(parts[0].toLowerCase(Locale.ROOT), parts.length == 2 ? parts[1] : "");
    }

    /**
     * Authenticates the credentials. Returns empty if the request has none. Only a login with a token can have an expiry time.
     *
     * @param address the client's IP address
     */
    Optional<Login> login(Users users, String address) throws LoginRefusedException {
        return switch (scheme) {
            case "" -> Optional.empty();
            case "bearer" -> Optional.of(users.authenticateToken(value, address));
            case "basic" -> Optional.of(new Login(users.login(decodeBasic()[0], decodeBasic()[1], address), null));
            default -> throw unknownScheme();
        };
    }

    /**
     * Authenticates the credentials of a schema registry client. Returns empty if the request has none. Unlike {@link #login}, this method also
     * admits users without a role.
     */
    Optional<User> loginToRegistry(Users users, String address) throws LoginRefusedException {
        return switch (scheme) {
            case "" -> Optional.empty();
            case "bearer" -> Optional.of(users.loginClient(null, value, address));
            case "basic" -> Optional.of(users.loginClient(decodeBasic()[0], decodeBasic()[1], address));
            default -> throw unknownScheme();
        };
    }

    private static LoginRefusedException unknownScheme() {
        return new LoginRefusedException("The Authorization scheme must be Basic (user name and password) or Bearer (token).", Duration.ZERO);
    }

    /** Returns an array of the user name and the password. */
    private String[] decodeBasic() throws LoginRefusedException {
        String pair;
        try {
            pair = decodeText(Base64.getDecoder().decode(value));
        } catch (IllegalArgumentException e) {
            pair = "";
        }
        int colon = pair.indexOf(':');
        if (colon < 0) {
            throw new LoginRefusedException("Basic credentials must be name:password in Base64.", Duration.ZERO);
        }
        return pair.split(":", 2);
    }

    /** Decodes as UTF-8, which our {@code WWW-Authenticate} header requests. Falls back to ISO-8859-1, which some clients send anyway. */
    private static String decodeText(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }
}
