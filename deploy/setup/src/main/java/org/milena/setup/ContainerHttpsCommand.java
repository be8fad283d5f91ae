package org.milena.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.milena.protocol.tls.CertifiedKey;

/**
 * Gives the image's WildFly HTTPS from a directory with {@code tls.crt}, {@code tls.key} and optionally {@code ca.crt}. The entry script calls it as
 * {@code configure|renew PEM_DIRECTORY CONFIGURATION_DIRECTORY}: {@code configure} before each start, and {@code renew} when the files have changed.
 *
 * <p>Unlike {@code bin/milena secure}, it accepts a certificate that has expired or whose root it does not know. It runs at every start, and a
 * problem of the web certificate that only clients would notice must not keep a broker down.
 */
public final class ContainerHttpsCommand {

    private static final int REFUSED = 1;
    private static final int USAGE = 2;
    private static final int ARGUMENTS = 3;

    /** The shared classes end some messages with advice about an option of {@code bin/milena secure}, which the image does not have. */
    private static final Pattern ADVICE_ON_OPTIONS = Pattern.compile("(?<=\\.) [^.]* with --[a-z-]+\\.$");

    private final Path pemDirectory;
    private final Path configuration;
    private final PrintWriter log;

    private ContainerHttpsCommand(Path pemDirectory, Path configuration, PrintWriter log) {
        this.pemDirectory = pemDirectory;
        this.configuration = configuration;
        this.log = log;
    }

    public static void main(String[] arguments) {
        System.exit(run(List.of(arguments), System.getenv(), Instant.now(), new PrintWriter(System.err, true, UTF_8)));
    }

    /** Returns the exit code. */
    static int run(List<String> arguments, Map<String, String> variables, Instant now, PrintWriter log) {
        if (arguments.size() != ARGUMENTS || !List.of("configure", "renew").contains(arguments.get(0))) {
            log.println("Usage: configure|renew PEM_DIRECTORY CONFIGURATION_DIRECTORY");
            return USAGE;
        }
        ContainerHttpsCommand command = new ContainerHttpsCommand(Path.of(arguments.get(1)), Path.of(arguments.get(2)), log);
        try {
            ServerIdentity identity = command.readIdentity(now);
            FileChanges changes = new FileChanges();
            changes.put(command.configuration.resolve(WildFlyConfiguration.KEYSTORE), identity.keystore());
            if (arguments.get(0).equals("configure")) {
                command.configureWildFly(identity, variables, changes);
            }
            changes.commit();
            return 0;
        } catch (SetupException e) {
            log.println("HTTPS cannot be set up from MILENA_WEB_TLS_DIR: " + ADVICE_ON_OPTIONS.matcher(e.getMessage()).replaceFirst(""));
        } catch (GeneralSecurityException | IOException e) {
            log.println("HTTPS cannot be set up from MILENA_WEB_TLS_DIR: " + e);
        }
        return REFUSED;
    }

    private ServerIdentity readIdentity(Instant now) {
        Path certificateFile = pemDirectory.resolve("tls.crt");
        CertifiedKey key = PemFiles.certifiedKey(certificateFile, pemDirectory.resolve("tls.key"), null);
        ServerIdentity identity = new ServerIdentity(key, readAuthorities());
        Instant from = identity.certificate().getNotBefore().toInstant();
        Instant until = identity.certificate().getNotAfter().toInstant();
        if (now.isBefore(from) || now.isAfter(until)) {
            log.println("WARNING: " + certificateFile + " is valid only from " + from + " to " + until + ", so HTTPS clients reject it. Renew it.");
        }
        return identity;
    }

    /** A secret has an empty {@code ca.crt} if its issuer does not report an authority. */
    private List<X509Certificate> readAuthorities() {
        Path file = pemDirectory.resolve("ca.crt");
        return Files.notExists(file) || InputFiles.text(file).isBlank() ? List.of() : PemFiles.certificates(file);
    }

    private void configureWildFly(ServerIdentity identity, Map<String, String> variables, FileChanges changes)
            throws GeneralSecurityException, IOException {
        Path file = configuration.resolve("standalone.xml");
        WildFlyConfiguration wildFly = new WildFlyConfiguration(file, new ServerEnvironment(Path.of("/dev/null"), variables)); // no server.env
        wildFly.useHttpsOnly();
        if (!identity.roots().isEmpty()) {
            if (wildFly.useTruststore()) {
                changes.put(configuration.resolve(WildFlyConfiguration.TRUSTSTORE), identity.truststore());
            } else {
                log.println("WARNING: " + pemDirectory.resolve("ca.crt") + " is ignored, because javax.net.ssl.trustStore is set. "
                        + "Add its certificates to that truststore.");
            }
        }
        changes.put(file, wildFly.content());
    }
}
