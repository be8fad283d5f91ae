package org.milena.persistence;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A PostgreSQL URL as it is passed to the driver. The driver prints URLs in its log and its exceptions, so passwords are moved to the properties.
 * Milena's defaults are properties too, which the driver overrides with the parameters of the URL.
 */
final class PostgreSqlUrl {

    /** {@code user:password@} before the host, even if the password contains delimiters, or a password that is not in the query. */
    private static final Pattern MISPLACED_CREDENTIALS =
        Pattern.compile("(?is)jdbc:postgresql:(//[^/?]*@|//[^/?:\\[,]*:(?!\\d+(,|/[^/?@]*(\\?|$)|/[^/?]*$)).*@|[^?]*password=).*");

    private static final Pattern HOSTS = Pattern.compile("(?s)(jdbc:postgresql://)([^/?]*)(/.*)");
    /** Parameters with which the user asks for something else than the one primary. */
    private static final Pattern DRIVER_CHOOSES_HOST = Pattern.compile("[?&](targetServerType=(?!primary|master)|loadBalanceHosts=(?i:true))");

    /** Ends the attempt on a host that is silent, also if it has accepted the connection. */
    private static final String LOGIN_TIMEOUT_SECONDS = "10";

    private final String url;
    private final Properties properties = new Properties();
    private boolean setsSocketTimeout;

    /** @throws DatabaseException the URL has credentials where the driver does not accept them; the message does not show the URL */
    PostgreSqlUrl(DatabaseSettings settings) {
        if (MISPLACED_CREDENTIALS.matcher(settings.url()).matches()) {
            throw new DatabaseException("The URL of the metadata database has credentials where PostgreSQL's driver does not accept them. "
                + "Remove them from the URL, and set milena.datasource.user and milena.datasource.password", null);
        }
        properties.setProperty("ApplicationName", "milena");
        // No statement outlives its transaction: behind PgBouncer the next one may be in another session.
        properties.setProperty("prepareThreshold", "0");
        // The driver's default takes the first host that responds, which may be a standby after a failover.
        properties.setProperty("targetServerType", "primary");
        properties.setProperty("connectTimeout", LOGIN_TIMEOUT_SECONDS);
        properties.setProperty("socketTimeout", LOGIN_TIMEOUT_SECONDS);
        String[] parts = settings.url().split("\\?", 2);
        url = parts.length == 1 ? parts[0] : parts[0] + withoutPasswords(parts[1]);
    }

    private String withoutPasswords(String query) {
        StringJoiner rest = new StringJoiner("&", "?", "").setEmptyValue("");
        for (String parameter : query.split("&")) {
            String[] pair = parameter.split("=", 2);
            setsSocketTimeout |= pair[0].equals("socketTimeout");
            if (pair.length == 2 && pair[0].toLowerCase(Locale.ROOT).endsWith("password")) {
                properties.setProperty(pair[0], decode(pair[0], pair[1]));
            } else {
                rest.add(parameter);
            }
        }
        return rest.toString();
    }

    private static String decode(String name, String value) {
        try {
            return URLDecoder.decode(value, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) { // not a cause: its message quotes the value
            throw new DatabaseException("The parameter '" + name + "' in the URL of the metadata database is not URL-encoded. Write % as %25", null);
        }
    }

    String url() {
        return url;
    }

    /** Returns one URL for each host among which the primary is to be found, or only this URL if that choice is the driver's. */
    List<String> urlsOfHosts() {
        Matcher parts = HOSTS.matcher(url);
        if (!parts.matches() || DRIVER_CHOOSES_HOST.matcher(url).find()) {
            return List.of(url);
        }
        return Stream.of(parts.group(2).split(",", -1)).distinct().map(host -> parts.group(1) + host + parts.group(3)).toList();
    }

    Properties properties() {
        return properties;
    }

    /** If not, the socket timeout among the properties is meant for the login only. */
    boolean setsSocketTimeout() {
        return setsSocketTimeout;
    }
}
