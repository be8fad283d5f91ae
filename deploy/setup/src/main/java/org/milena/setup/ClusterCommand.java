package org.milena.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** {@code bin/milena cluster}: the command line. No option takes a secret, because other users can see the arguments of a process. */
@Command(name = "milena cluster", usageHelpWidth = 110, synopsisSubcommandLabel = "COMMAND",
        subcommands = {ClusterCommand.Create.class, ClusterCommand.Add.class, ClusterCommand.Renew.class, ClusterCommand.RotateCa.class},
        description = "Writes a bundle for each broker of a secured cluster, from which bin/milena start --bundle starts it. Run it on any machine.")
public final class ClusterCommand {

    private static final int REFUSED = 1;
    private static final int USAGE = 2;
    private static final String BROKER_HELP = "A broker's host name or address, as clients and the other brokers reach it, and its zone. "
            + "Repeat the option for each broker. Brokers on one host need ports: HOST:9192=ZONE.";

    @Option(names = {"-h", "--help"}, usageHelp = true, scope = ScopeType.INHERIT, description = "Prints this text.")
    boolean help;

    /** A subcommand, which works on the cluster's directory. */
    abstract static class Action {

        @Parameters(paramLabel = "DIR", description = "The directory for the cluster's CA, bundles and client configs.")
        Path directory;

        abstract ClusterSummary run(ClusterDirectory cluster) throws GeneralSecurityException, IOException;
    }

    @Command(name = "create", sortOptions = false, sortSynopsis = false, usageHelpWidth = 110,
            description = "Creates the CA, the passwords, the bundles, and the SQL for the database.")
    static final class Create extends Action {

        @Option(names = "--broker", required = true, paramLabel = "HOST=ZONE", description = BROKER_HELP)
        List<String> brokers;

        @Option(names = "--database", required = true, paramLabel = "HOST,...",
                description = "PostgreSQL's primary and standbys, each as HOST[:PORT], or a JDBC URL. The default database is milena.")
        String database;

        @Option(names = "--database-ca", paramLabel = "FILE", description = "The PEM certificates with which the brokers verify PostgreSQL's.")
        Path databaseCa;

        @Option(names = "--config", paramLabel = "FILE", description = "A properties file with further configs for all brokers.")
        Path configs;

        @Override
        ClusterSummary run(ClusterDirectory cluster) throws GeneralSecurityException, IOException {
            MetadataDatabase given = MetadataDatabase.parse(database);
            return cluster.create(brokers, databaseCa == null ? given : given.withBundledCa(), Optional.ofNullable(databaseCa),
                    configs == null ? SharedConfigs.none() : SharedConfigs.read(configs));
        }
    }

    @Command(name = "add", usageHelpWidth = 110, description = "Writes the bundle of a further broker.")
    static final class Add extends Action {

        @Option(names = "--broker", required = true, paramLabel = "HOST=ZONE", description = BROKER_HELP)
        List<String> brokers;

        @Override
        ClusterSummary run(ClusterDirectory cluster) throws GeneralSecurityException, IOException {
            return cluster.add(brokers);
        }
    }

    @Command(name = "renew", usageHelpWidth = 110, description = "Writes all bundles again, with new keys and certificates.")
    static final class Renew extends Action {

        @Override
        ClusterSummary run(ClusterDirectory cluster) throws GeneralSecurityException, IOException {
            return cluster.renew();
        }
    }

    @Command(name = "rotate-ca", usageHelpWidth = 110, description = "Writes the bundles for one of the three steps that replace the CA.")
    static final class RotateCa extends Action {

        @Option(names = "--step", required = true, paramLabel = "STEP", description = "First trust, then issue, and then finish.")
        ClusterDirectory.RotationStep step;

        @Override
        ClusterSummary run(ClusterDirectory cluster) throws GeneralSecurityException, IOException {
            return cluster.rotate(step);
        }
    }

    private ClusterCommand() {
    }

    /** The launcher passes the real path of the installation, before the user's arguments. */
    public static void main(String[] arguments) {
        System.exit(run(Path.of(arguments[0]), Arrays.copyOfRange(arguments, 1, arguments.length), Instant.now(),
                new PrintWriter(System.out, true, UTF_8), new PrintWriter(System.err, true, UTF_8)));
    }

    /** Returns the exit code. */
    static int run(Path installation, String[] arguments, Instant now, PrintWriter out, PrintWriter err) {
        CommandLine parser = new CommandLine(new ClusterCommand()).setExpandAtFiles(false).setCaseInsensitiveEnumValuesAllowed(true).setOut(out);
        Action action;
        try {
            CommandLine.ParseResult parsed = parser.parseArgs(arguments);
            if (CommandLine.printHelpIfRequested(parsed)) {
                return 0;
            }
            if (!parsed.hasSubcommand()) {
                parser.usage(err);
                return USAGE;
            }
            action = (Action) parsed.subcommand().commandSpec().userObject();
        } catch (CommandLine.ParameterException e) {
            err.println(e.getMessage());
            err.println("See: bin/" + e.getCommandLine().getCommandSpec().qualifiedName() + " --help");
            return USAGE;
        }
        try {
            requireOutside(installation, action.directory);
            action.run(new ClusterDirectory(action.directory, now)).print(out);
            return 0;
        } catch (SetupException e) {
            err.println(e.getMessage());
            err.println("Nothing was changed.");
        } catch (GeneralSecurityException | IOException e) {
            err.println("The bundles could not be written (" + e + "). Fix the cause, and run the command again.");
        }
        return REFUSED;
    }

    private static void requireOutside(Path installation, Path directory) throws IOException {
        Path existing = directory.toAbsolutePath().normalize();
        while (!Files.exists(existing)) {
            existing = existing.getParent();
        }
        if (existing.toRealPath().startsWith(installation)) {
            throw new SetupException(directory + " is inside the installation " + installation + ", which an upgrade replaces. "
                    + "Choose a directory outside it.");
        }
    }
}
