package org.milena.persistence;

import java.nio.file.Path;

/**
 * Which database holds the metadata.
 *
 * @param url      a JDBC URL of H2 or PostgreSQL; null when {@code jndiName} is given
 * @param user     may be null
 * @param password may be null
 * @param jndiName a data source of the server; null when {@code url} is given
 */
public record DatabaseSettings(String url, String user, String password, String jndiName) {

    /** An H2 file that this process owns; {@code file} is without H2's {@code .mv.db}. */
    public static DatabaseSettings h2File(Path file) {
        return new DatabaseSettings("jdbc:h2:file:" + file.toAbsolutePath(), "milena", "", null);
    }

    public static DatabaseSettings url(String url, String user, String password) {
        return new DatabaseSettings(url, user, password, null);
    }

    public static DatabaseSettings jndi(String name) {
        return new DatabaseSettings(null, null, null, name);
    }

    /** For messages and health data: the URL's host and database, without its parameters and {@code user:password@}, which may hold secrets. */
    @Override
    public String toString() {
        if (jndiName != null) {
            return "data source " + jndiName;
        }
        String address = url.split("[?&;]\\s*[\\w.-]+\\s*=", 2)[0].replaceFirst("(?s)//.*@", "//");
        // What is left of user:password@ if the password itself looks like a parameter.
        return url.indexOf('@', address.length()) < 0 ? address : address.replaceFirst("(?s)(//[^/:\\[]*):(?!\\d+(?:[/,]|$)).*", "$1");
    }
}
