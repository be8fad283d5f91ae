package org.milena.web.oidc;

import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.Nonce;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A login that waits for the user to return from the provider. The browser keeps it in a cookie, so unauthenticated requests use no memory on the
 * server. After {@link #decode}, all parts are the browser's input.
 *
 * @param target the page that the user first requested
 */
public record PendingLogin(String state, String nonce, String verifier, String target) {

    private static final Pattern ENCODED = Pattern.compile("([\\w-]{43})\\.([\\w-]{43})\\.([\\w-]{43})\\.((?:[\\w-]{4})*+(?:[\\w-]{2,3})?)");

    /** With new random values of 256 bits each. */
    public static PendingLogin start(String target) {
        return new PendingLogin(new State().getValue(), new Nonce().getValue(), new CodeVerifier().getValue(), target);
    }

    /** Empty if the text is not a result of {@link #encode}. */
    public static Optional<PendingLogin> decode(String text) {
        Matcher parts = ENCODED.matcher(text);
        return !parts.matches() ? Optional.empty() : Optional.of(new PendingLogin(parts.group(1), parts.group(2), parts.group(3),
                new String(Base64.getUrlDecoder().decode(parts.group(4)), StandardCharsets.UTF_8)));
    }

    /** A valid cookie value. */
    public String encode() {
        return String.join(".", state, nonce, verifier, Base64.getUrlEncoder().withoutPadding().encodeToString(bytes(target)));
    }

    /** @param returned the {@code state} parameter of the provider's redirect; may be null */
    public boolean hasState(String returned) {
        return returned != null && MessageDigest.isEqual(bytes(state), bytes(returned));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Omits the random values. */
    @Override
    public String toString() {
        return "PendingLogin[target=" + target + "]";
    }
}
