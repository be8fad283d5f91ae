package org.milena.setup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** The PostgreSQL database of a new cluster: its URL, and the SQL that creates it. The role has the database's name. */
record MetadataDatabase(List<Listeners.Endpoint> servers, String name, List<String> parameters) {

    /** Relative to the base, which is the server's working directory. */
    static final String CA_IN_BASE = "security/" + Bundle.DATABASE_CA;
    private static final int DEFAULT_PORT = 5432;
    private static final Pattern URL = Pattern.compile("jdbc:postgresql://([^/?]+)/([^?]*)(?:\\?(\\S*))?");
    private static final Pattern NAME = Pattern.compile("(?!pg_)\\w[\\w-]{0,62}");
    /** PostgreSQL's default. More would slow down each connection, and add nothing to a random password. */
    private static final int SCRAM_ITERATIONS = 4096;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** @param text a JDBC URL, or only its list of hosts */
    static MetadataDatabase parse(String text) {
        if (text.matches("(?is)[^?]*@.*|.*(password|[?&]user)=.*")) {
            throw new SetupException("--database must not contain a user or password. The command generates both. For a role that exists, set "
                    + "milena.datasource.user and milena.datasource.password in the file of --config.");
        }
        Matcher url = URL.matcher(text.contains("/") ? text : "jdbc:postgresql://" + text + "/milena");
        if (!url.matches()) {
            throw new SetupException("--database must be HOST[:PORT],... or jdbc:postgresql://HOST[:PORT],.../DATABASE with optional parameters.");
        }
        if (!NAME.matcher(url.group(2)).matches()) {
            throw new SetupException("The database name '" + url.group(2) + "' must have 1 to 63 letters, digits, _ and -, and not begin with pg_.");
        }
        List<Listeners.Endpoint> servers = Stream.of(url.group(1).split(",", -1))
                .map(server -> ClusterBroker.parseAddress(server, DEFAULT_PORT)).toList();
        List<String> parameters = Stream.ofNullable(url.group(3)).flatMap(query -> Stream.of(query.split("&")))
                .filter(each -> !each.isEmpty()).toList();
        return new MetadataDatabase(servers, url.group(2), parameters);
    }

    /** The same database, verified with the CA that the bundles carry. */
    MetadataDatabase withBundledCa() {
        boolean hasMode = parameter("sslmode").isPresent();
        if (parameter("sslrootcert").isPresent() || parameter("sslfactory").isPresent() || (hasMode && !isVerified())) {
            throw new SetupException("--database-ca would have no effect. Remove sslmode, sslrootcert and sslfactory from the URL.");
        }
        Stream<String> added = Stream.concat(hasMode ? Stream.empty() : Stream.of("sslmode=verify-full"), Stream.of("sslrootcert=" + CA_IN_BASE));
        return new MetadataDatabase(servers, name, Stream.concat(parameters.stream(), added).toList());
    }

    boolean isVerified() {
        return parameter("sslmode").filter(mode -> mode.startsWith("verify-")).isPresent();
    }

    private Optional<String> parameter(String key) {
        return parameters.stream().filter(each -> each.startsWith(key + "=")).map(each -> each.substring(key.length() + 1)).findFirst();
    }

    String url() {
        return "jdbc:postgresql://" + servers.stream().map(Object::toString).collect(Collectors.joining(",")) + "/" + name
                + (parameters.isEmpty() ? "" : "?" + String.join("&", parameters));
    }

    /**
     * Plain SQL for an administrator with CREATEROLE and CREATEDB. Since PostgreSQL 15, only a database's owner may create tables in its schema
     * public.
     *
     * @param password in ASCII, which SASLprep leaves as it is
     */
    String sql(String password) throws GeneralSecurityException {
        byte[] salt = new byte[16];
        RANDOM.nextBytes(salt);
        return """
                CREATE ROLE "%1$s" LOGIN PASSWORD
                    '%2$s';
                -- An administrator who is not a superuser must be a member of the role that will own the database.
                GRANT "%1$s" TO CURRENT_USER;
                CREATE DATABASE "%1$s" OWNER "%1$s" ENCODING 'UTF8' TEMPLATE template0;
                REVOKE ALL ON DATABASE "%1$s" FROM PUBLIC;
                """.formatted(name, scramVerifier(password, salt));
    }

    /** The stored key and the server key of RFC 5802, as PostgreSQL stores them. The password thus reaches neither a terminal nor a server's log. */
    static String scramVerifier(String password, byte[] salt) throws GeneralSecurityException {
        byte[] salted = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                .generateSecret(new PBEKeySpec(password.toCharArray(), salt, SCRAM_ITERATIONS, 256)).getEncoded();
        Mac hmac = Mac.getInstance("HmacSHA256");
        hmac.init(new SecretKeySpec(salted, "HmacSHA256"));
        byte[] storedKey = MessageDigest.getInstance("SHA-256").digest(hmac.doFinal("Client Key".getBytes(US_ASCII)));
        byte[] serverKey = hmac.doFinal("Server Key".getBytes(US_ASCII));
        Base64.Encoder base64 = Base64.getEncoder();
        return "SCRAM-SHA-256$" + SCRAM_ITERATIONS + ":" + base64.encodeToString(salt) + "$" + base64.encodeToString(storedKey) + ":"
                + base64.encodeToString(serverKey);
    }
}
