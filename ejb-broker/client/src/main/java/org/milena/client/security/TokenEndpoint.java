package org.milena.client.security;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.milena.common.http.HttpLimits;
import org.milena.common.http.HttpRequest;
import org.milena.common.http.HttpResponse;
import org.milena.common.http.HttpSender;

/**
 * Obtains tokens by the client credentials grant (RFC 6749, 4.4), and keeps each for three quarters of its lifetime. While the endpoint fails, the
 * last token serves until it expires.
 */
final class TokenEndpoint {

    private static final String DEFAULT_TIMEOUT_MS = "10000";
    private static final Pattern ACCESS_TOKEN = Pattern.compile("\"access_token\"\\s*:\\s*\"([^\"]+)\"");
    private static final Pattern EXPIRES_IN = Pattern.compile("\"expires_in\"\\s*:\\s*\"?(\\d{1,9})");
    private static final Pattern ERROR = Pattern.compile("\"error\"\\s*:\\s*\"([a-z_]{1,40})\"");
    private static final Pattern JSON_ESCAPE = Pattern.compile("\\\\(?:/|u00(\\p{XDigit}{2}))");

    private final URI url;
    private final String authorization;
    private final String form;
    private final HttpLimits limits;
    /** Null: the JVM's truststore. */
    private final TlsEngines tls;
    private final LongSupplier nanoTime;
    private String token;
    private long obtainedNanos;
    private long lifetimeNanos;

    TokenEndpoint(URI url, Map<String, String> config, LongSupplier nanoTime) {
        String id = config.get(SaslKeys.CLIENT_ID);
        String secret = config.get(SaslKeys.CLIENT_SECRET);
        SecurityConfig.check(id != null && secret != null, "A token endpoint needs " + SaslKeys.CLIENT_ID + " and " + SaslKeys.CLIENT_SECRET);
        String encode = config.getOrDefault(SaslKeys.URL_ENCODE, "false");
        SecurityConfig.check(encode.matches("(?i)true|false"), SaslKeys.URL_ENCODE + " must be true or false");
        String credentials = Boolean.parseBoolean(encode) ? encoded(id) + ":" + encoded(secret) : id + ":" + secret;
        Map<String, String> ssl = SecurityConfig.withPrefix(config, SaslKeys.ENDPOINT_TLS);
        this.url = url;
        this.authorization = "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
        this.form = "grant_type=client_credentials" + (config.containsKey(SaslKeys.SCOPE) ? "&scope=" + encoded(config.get(SaslKeys.SCOPE)) : "");
        this.limits = new HttpLimits(millis(config, SaslKeys.CONNECT_TIMEOUT), millis(config, SaslKeys.READ_TIMEOUT), OAuthBearer.MAX_BYTES);
        this.tls = ssl.isEmpty() ? null : new TlsEngines(ssl);
        this.nanoTime = nanoTime;
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static Duration millis(Map<String, String> config, String key) {
        String value = config.getOrDefault(key, DEFAULT_TIMEOUT_MS);
        SecurityConfig.check(value.matches("[1-9]\\d{0,8}"), key + " must be a positive number of milliseconds");
        return Duration.ofMillis(Integer.parseInt(value));
    }

    String token() throws HandshakeException {
        long now = nanoTime.getAsLong();
        if (token == null || now - obtainedNanos >= lifetimeNanos / 4 * 3) {
            try {
                accept(post(), now);
            } catch (IOException e) {
                if (token == null || nanoTime.getAsLong() - obtainedNanos >= lifetimeNanos) {
                    throw new HandshakeException("No token from " + url.getScheme() + "://" + url.getRawAuthority() + url.getRawPath() + ": "
                            + (e instanceof HandshakeException ? e.getMessage() : e) + ". Check the URL, the client id and the client secret", e);
                }
            }
        }
        return token;
    }

    private void accept(String response, long requestedNanos) throws HandshakeException {
        Matcher accessToken = ACCESS_TOKEN.matcher(response);
        if (!accessToken.find()) {
            throw new HandshakeException("the response has no access_token");
        }
        Matcher expiresIn = EXPIRES_IN.matcher(response);
        token = JSON_ESCAPE.matcher(accessToken.group(1)).replaceAll(escape -> escape.group(1) == null ? "/"
                : Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16))));
        obtainedNanos = requestedNanos;
        lifetimeNanos = expiresIn.find() ? TimeUnit.SECONDS.toNanos(Long.parseLong(expiresIn.group(1))) : 0;
    }

    private String post() throws IOException {
        HttpResponse response = HttpSender.send(new HttpRequest("POST", url.toString()).header("Authorization", authorization)
                .body("application/x-www-form-urlencoded", form).tls(tls == null ? null : tls.context()), limits);
        if (response.status() != 200) {
            Matcher error = ERROR.matcher(response.body());
            throw new HandshakeException("HTTP " + response.status() + (error.find() ? ", " + error.group(1) : ""));
        }
        return response.body();
    }
}
