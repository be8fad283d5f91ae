package org.milena.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import javax.sql.DataSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bin/milena data-source}: checks the input and the database, and writes the script that the launcher then gives to jboss-cli. */
@Command(name = "milena data-source", sortOptions = false, usageHelpWidth = 110,
        customSynopsis = {"milena data-source NAME --url URL --user USER --password-file FILE [--transaction-log]",
            "       milena data-source --upgrade"},
        description = "Defines a guarded XA data source for PostgreSQL in MILENA_BASE, which applications find as java:/jdbc/NAME.")
public final class DataSourceCommand {

    private static final int REFUSED = 1;
    private static final int USAGE = 2;
    private static final int LOGIN_TIMEOUT_SECONDS = 20;

    @Parameters(arity = "0..1", paramLabel = "NAME", description = "Letters, digits, - and _.")
    String name;

    @Option(names = "--url", paramLabel = "URL", description = "Such as jdbc:postgresql://host:5432/database, with any properties of the driver.")
    String url;

    @Option(names = "--user", paramLabel = "USER", description = "The role in the database.")
    String user;

    @Option(names = "--password-file", paramLabel = "FILE", description = "A file, or /dev/stdin, with the role's password in its first line.")
    Path passwordFile;

    @Option(names = "--transaction-log", description = "Keeps the stopped server's transaction log in this database instead, so that a"
            + " replacement can recover its XA branches.")
    boolean transactionLog;

    @Option(names = "--upgrade", description = "Guards the existing XA data sources of PostgreSQL instead.")
    boolean upgrade;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Prints this text.")
    boolean help;

    private DataSourceCommand() {
    }

    /** The launcher passes standalone.xml and the file for the script, before the user's arguments. */
    public static void main(String[] arguments) {
        System.exit(run(Path.of(arguments[0]), Path.of(arguments[1]), Arrays.copyOfRange(arguments, 2, arguments.length),
                new PrintWriter(System.out, true, UTF_8), new PrintWriter(System.err, true, UTF_8)));
    }

    /** Returns the exit code. The script is not written if there is nothing to change. */
    static int run(Path configuration, Path script, String[] arguments, PrintWriter out, PrintWriter err) {
        DataSourceCommand command = new DataSourceCommand();
        CommandLine parser = new CommandLine(command).setExpandAtFiles(false);
        try {
            parser.parseArgs(arguments);
            if (command.help) {
                parser.usage(out);
                return 0;
            }
            command.validate();
        } catch (CommandLine.ParameterException | SetupException e) {
            err.println(e.getMessage());
            err.println("See: bin/milena data-source --help");
            return USAGE;
        }
        try {
            List<String> commands = command.commands(configuration, out);
            if (commands.isEmpty()) {
                out.println("There is no unguarded XA data source of PostgreSQL.");
            } else {
                Files.write(script, commands);
            }
            return 0;
        } catch (SetupException e) {
            err.println(e.getMessage());
        } catch (IOException e) {
            err.println(script + " cannot be written: " + SetupException.reason(e) + ".");
        }
        err.println("Nothing was changed.");
        return REFUSED;
    }

    private void validate() {
        List<Object> definition = Arrays.asList(name, url, user, passwordFile);
        if (upgrade) {
            if (transactionLog || definition.stream().anyMatch(value -> value != null)) {
                throw new SetupException("--upgrade takes no other argument.");
            }
            return;
        }
        if (definition.contains(null)) {
            throw new SetupException("A data source needs NAME, --url, --user and --password-file.");
        }
        if (!name.matches("[A-Za-z0-9_][A-Za-z0-9_-]*")) {
            throw new SetupException("NAME may contain only letters, digits, - and _.");
        }
        if (!url.startsWith("jdbc:postgresql:")) {
            throw new SetupException("--url must begin with jdbc:postgresql:. For other databases, see docs/operate/data-sources.md.");
        }
        if (url.matches("(?i).*[?&](user|password)=.*")) {
            throw new SetupException("Give the user and the password by --user and --password-file, not in --url.");
        }
    }

    private List<String> commands(Path configuration, PrintWriter out) {
        DataSources existing = new DataSources(configuration);
        if (upgrade) {
            return existing.guardAll();
        }
        String password = InputFiles.password(passwordFile);
        if (transactionLog) {
            List<String> commands = existing.defineTransactionLog(name, url, user, password);
            prepareLog(new TransactionLog(configuration.toAbsolutePath().getParent().getParent()), password, out);
            return commands;
        }
        List<String> commands = existing.define(name, url, user, password);
        checkDatabase(password);
        return commands;
    }

    private void prepareLog(TransactionLog log, String password, PrintWriter out) {
        log.requireMovable();
        String serverName = log.serverName();
        try (Connection connection = connect(password)) {
            out.println(log.createSchema(connection) ? "The server " + serverName + " gets a new transaction log."
                    : "The server " + serverName + " takes over the existing transaction log of that name. No other server may run with it.");
        } catch (SQLException e) {
            throw new SetupException("The database cannot be used: " + e.getMessage());
        }
    }

    /** Finds the primary as the server will. The launcher puts the data source's jar on the class path. */
    private Connection connect(String password) throws SQLException {
        DriverManager.setLoginTimeout(LOGIN_TIMEOUT_SECONDS);
        try {
            DataSource source = (DataSource) Class.forName(DataSources.LOG_CLASS).getConstructor().newInstance();
            source.getClass().getMethod("setUrl", String.class).invoke(source, url);
            return source.getConnection(user, password);
        } catch (InvocationTargetException e) {
            throw new SetupException("--url is not a valid URL of PostgreSQL's driver.");
        } catch (ReflectiveOperationException e) {
            throw new SetupException("The installation is incomplete: archives/milena-postgresql.jar cannot be loaded (" + e + ").");
        }
    }

    private void checkDatabase(String password) {
        try (Connection connection = connect(password); Statement statement = connection.createStatement();
             ResultSet setting = statement.executeQuery("SHOW max_prepared_transactions")) {
            if (setting.next() && setting.getInt(1) == 0) {
                throw new SetupException("PostgreSQL has prepared transactions turned off, so it cannot take part in XA. As its superuser, run"
                        + " ALTER SYSTEM SET max_prepared_transactions = 100, and restart it.");
            }
        } catch (SQLException e) {
            throw new SetupException("The database cannot be used: " + e.getMessage());
        }
    }
}
