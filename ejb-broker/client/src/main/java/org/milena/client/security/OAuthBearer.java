package org.milena.client.security;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.auth.SaslExtensions;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerClientInitialResponse;
import org.milena.common.text.TextFiles;

/** OAUTHBEARER (RFC 7628) with a fixed token, a file that is read for each login, or a {@link TokenEndpoint}. */
final class OAuthBearer implements Mechanism {

    /** Of a token file, and of a token endpoint's response. */
    static final int MAX_BYTES = 256 * 1024;

    /** RFC 6750's b64token. */
    private static final Pattern TOKEN = Pattern.compile("[\\w.~+/-]+=*");
    private static final byte[] ACKNOWLEDGE_FAILURE = {1};

    /** Where the token comes from. */
    private interface TokenSource {
        String token() throws HandshakeException;
    }

    private final TokenSource source;
    private final SaslExtensions extensions;

    OAuthBearer(Map<String, String> config) {
        source = source(config);
        Map<String, String> named = new HashMap<>();
        SecurityConfig.withPrefix(config, SaslKeys.EXTENSION).forEach((key, value) -> named.put(key.substring(SaslKeys.EXTENSION.length()), value));
        extensions = new SaslExtensions(named);
        try {
            OAuthBearerClientInitialResponse.validateExtensions(extensions);
        } catch (SaslException e) {
            throw new IllegalArgumentException("An extension in " + SaslKeys.JAAS + " is invalid. Names are letters, and values are printable ASCII");
        }
    }

    private static TokenSource source(Map<String, String> config) {
        String token = config.get(SaslKeys.TOKEN);
        SecurityConfig.check(token == null == config.containsKey(SaslKeys.TOKEN_URL),
                "OAUTHBEARER needs exactly one of " + SaslKeys.TOKEN + " and " + SaslKeys.TOKEN_URL);
        URI url = token == null ? url(config.get(SaslKeys.TOKEN_URL)) : null;
        if (url != null && !url.getScheme().equals("file")) {
            return new TokenEndpoint(url, config, System::nanoTime)::token;
        }
        SecurityConfig.check(!config.containsKey(SaslKeys.CLIENT_ID) && !config.containsKey(SaslKeys.CLIENT_SECRET),
                "A client id and secret need an https URL as " + SaslKeys.TOKEN_URL);
        if (url == null) {
            return () -> token;
        }
        Path file = Path.of(url);
        SecurityConfig.check(Files.isReadable(file), "The token file " + file + " cannot be read");
        return () -> read(file);
    }

    private static URI url(String text) {
        String rule = SaslKeys.TOKEN_URL + " must be an https, http or file URL without a user name";
        try {
            URI url = new URI(text);
            boolean web = ("https".equals(url.getScheme()) || "http".equals(url.getScheme())) && url.getRawAuthority() != null;
            SecurityConfig.check(web ? !url.getRawAuthority().contains("@") : "file".equals(url.getScheme()), rule);
            return url;
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(rule); // the cause quotes the URL, which may contain a password
        }
    }

    private static String read(Path file) throws HandshakeException {
        try (InputStream in = Files.newInputStream(file)) {
            return TextFiles.decode(in.readNBytes(MAX_BYTES)).strip();
        } catch (IOException e) {
            throw new HandshakeException("The token file cannot be read: " + e, e);
        }
    }

    @Override
    public String name() {
        return SaslKeys.OAUTHBEARER;
    }

    @Override
    public Exchange begin(String host) {
        return new Exchange() {
            private boolean sent;

            @Override
            public byte[] respond(byte[] challenge) throws HandshakeException {
                if (sent) {
                    return challenge.length == 0 ? null : ACKNOWLEDGE_FAILURE.clone();
                }
                sent = true;
                return initialResponse();
            }
        };
    }

    private byte[] initialResponse() throws HandshakeException {
        String token = source.token();
        if (!TOKEN.matcher(token).matches()) {
            throw new HandshakeException("The token is empty or has characters that a bearer token cannot have. Check its source");
        }
        try {
            return new OAuthBearerClientInitialResponse(token, extensions).toBytes();
        } catch (SaslException e) {
            throw new IllegalStateException("The extensions were validated", e);
        }
    }

    @Override
    public String remedy() {
        return "Check that the token has not expired or been revoked, and has the issuer and audience that the broker expects";
    }
}
