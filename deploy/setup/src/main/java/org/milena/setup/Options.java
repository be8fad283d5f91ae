package org.milena.setup;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.milena.protocol.tls.CertifiedKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line. No option takes a secret, because other users can see the arguments of a process. */
@Command(name = "milena secure", sortOptions = false, abbreviateSynopsis = true, usageHelpWidth = 110,
        description = "Configures SASL_SSL, HTTPS and enforced ACLs in MILENA_BASE, and prints a client config. Run it before the first start.")
final class Options {

    @Option(names = "--host", split = ",", paramLabel = "NAME",
            description = "The host names and IP addresses of this broker. The first is advertised. Default: the current advertised host.")
    List<String> hosts = new ArrayList<>();

    @Option(names = "--port", paramLabel = "PORT", description = "The Kafka port. Default: the current one.")
    Integer port;

    @Option(names = "--bind", paramLabel = "ADDRESS",
            description = "The address that Kafka and HTTPS listen on. Default: the current one, or all if --host cannot reach that.")
    String bind;

    @Option(names = "--join", paramLabel = "DIR", description = "For a further broker: a copy of the first broker's directory security/cluster.")
    Path join;

    @Option(names = "--cert", paramLabel = "FILE", description = "The broker's PEM certificate and its chain. Default: issued by a generated CA.")
    Path certificate;

    @Option(names = "--key", paramLabel = "FILE", description = "The PEM private key, unless it is in the file of --cert.")
    Path key;

    @Option(names = "--key-password-file", paramLabel = "FILE", description = "A file, or /dev/stdin, with the password of an encrypted key.")
    Path keyPasswordFile;

    @Option(names = "--ca", paramLabel = "FILE", description = "The PEM certificates of the CA, unless they are in the chain or Java trusts them.")
    Path authorities;

    @Option(names = "--renew", description = "Issues a new certificate by the generated CA.")
    boolean renew;

    @Option(names = "--days", paramLabel = "DAYS", description = "Issues a certificate with this lifetime. Default: 730.")
    Integer days;

    @Option(names = "--existing-data", description = "Confirms that the current clients of a used broker lose access, and resets admin's password.")
    boolean existingData;

    @Option(names = "--show-password", description = "Prints admin's password even if the output is not a terminal.")
    boolean showPassword;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Prints this text.")
    boolean help;

    /** The key of a bundle, which takes the place of {@link #certificate}. Null on the command line. */
    CertifiedKey bundledKey;
    List<X509Certificate> bundledRoots = List.of();

    /** The options that secure an unused base as the broker of a bundle. */
    static Options of(Bundle bundle) {
        ClusterBroker broker = bundle.descriptor().broker();
        Options options = new Options();
        options.hosts.add(broker.host().name());
        options.port = broker.port();
        options.bundledKey = bundle.key();
        options.bundledRoots = bundle.roots();
        if (bundle.descriptor().ipv6()) {
            options.bind = broker.host().isLoopback() ? broker.host().name() : "::";
        }
        return options;
    }

    void validate() {
        if (certificate == null && (key != null || authorities != null || keyPasswordFile != null)) {
            throw new SetupException("--key, --key-password-file and --ca need --cert.");
        }
        if (certificate != null && days != null) {
            throw new SetupException("--days applies only to a generated certificate, not to --cert.");
        }
        if (port != null && (port < 1 || port > 65_535)) {
            throw new SetupException("--port must be between 1 and 65535.");
        }
        if (days != null && days < 1) {
            throw new SetupException("--days must be at least 1.");
        }
    }
}
