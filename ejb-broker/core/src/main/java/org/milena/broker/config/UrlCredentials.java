package org.milena.broker.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.milena.common.config.ConfigKey;

/** Masks the credentials in a URL, and leaves host, database and other parameters readable. The URL need not be well-formed. */
public final class UrlCredentials {

    static final String MASK = "********";

    /** H2's INIT and PostgreSQL's options hold statements and settings, and a factory's argument is free text: any of them may contain a secret. */
    private static final String SECRET_NAME = "(?=[\\w.-]*?(?:pass|pwd|secret|token|credential|key|signature|factoryarg)"
            + "|(?:init|options|sig|auth)\\s*=)";
    private static final Pattern SECRET_PARAMETER = Pattern.compile("(?i)([?&;])\\s*+" + SECRET_NAME + "[\\w.-]++\\s*+=");
    private static final Pattern PARAMETER = Pattern.compile("[?&;]\\s*+[\\w.-]++\\s*+=");
    private static final Pattern NEXT_IN_QUERY = Pattern.compile("&[\\w.-]++=");
    private static final Pattern NEXT_IN_H2 = Pattern.compile("(?<!\\\\);\\s*+[\\w.-]++\\s*+=");
    /** Hosts with numeric ports, up to the path or the parameters. */
    private static final Pattern HOSTS = Pattern.compile("(?:(?:\\[[^]]*+]|[^:/?;,@]*+)(?::\\d++)?+,?+)++(?:[/?;]|$)");

    private UrlCredentials() {
    }

    /** Returns text without credentials, and null, unchanged. */
    public static String mask(String url) {
        return url == null || url.indexOf('=') < 0 && url.indexOf('@') < 0 ? url : maskUserInfo(maskParameters(url));
    }

    /** A value of a key as it may be shown or logged: a password is masked, and so are the credentials in a URL. Null stays null. */
    public static String mask(ConfigKey key, String value) {
        if (value != null && key.sensitive()) {
            return MASK;
        }
        return key.type() == ConfigDef.Type.STRING ? mask(value) : value;
    }

    private static String maskParameters(String url) {
        StringBuilder masked = new StringBuilder();
        Matcher secret = SECRET_PARAMETER.matcher(url);
        int copied = 0;
        for (int from = 0; secret.find(from); from = Math.max(copied, secret.end())) {
            boolean semicolon = secret.group(1).equals(";");
            if (semicolon && startsWith(url, "http") && url.lastIndexOf('?', secret.start()) < 0) {
                continue; // part of the path
            }
            masked.append(url, copied, secret.end()).append(MASK);
            // A value may contain the other syntax's separator. Where the syntax is unknown, the value may reach to the end.
            Pattern next = !semicolon ? NEXT_IN_QUERY : startsWith(url, "jdbc:h2:") ? NEXT_IN_H2 : null;
            copied = next == null ? url.length() : indexOf(next, url, secret.end());
        }
        return masked.append(url, copied, url.length()).toString();
    }

    /** Masks {@code user:password@}, also where the password contains reserved characters that were not encoded. */
    private static String maskUserInfo(String url) {
        int parameters = indexOf(PARAMETER, url, 0);
        int at = url.lastIndexOf('@', parameters);
        int slashes = url.indexOf("://");
        if (slashes < 0 || slashes > parameters || at >= 0 && at < slashes) {
            // Oracle's form, jdbc:oracle:thin:user/password@host. In the path of an H2 file, @ is an ordinary character.
            boolean hasLogin = at >= 0 && startsWith(url, "jdbc:") && !startsWith(url, "jdbc:h2:");
            return hasLogin ? url.substring(0, Math.min(at, url.indexOf(':', "jdbc:".length()) + 1)) + MASK + url.substring(at) : url;
        }
        int authority = slashes + "://".length();
        if (at < 0 && !HOSTS.matcher(url).region(authority, url.length()).lookingAt()) {
            at = url.lastIndexOf('@');
        }
        if (at < 0) {
            return url;
        }
        int colon = url.indexOf(':', authority);
        // A name without a password may be a token.
        return url.substring(0, colon >= 0 && colon < at ? colon + 1 : authority) + MASK + url.substring(at);
    }

    /** Returns the text's length if the pattern does not occur. */
    private static int indexOf(Pattern pattern, String text, int from) {
        Matcher matcher = pattern.matcher(text);
        return matcher.find(from) ? matcher.start() : text.length();
    }

    private static boolean startsWith(String url, String prefix) {
        return url.stripLeading().regionMatches(true, 0, prefix, 0, prefix.length());
    }
}
