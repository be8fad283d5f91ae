package org.milena.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Map;
import picocli.CommandLine;

/** The entry point. The launcher has created {@code MILENA_BASE} and checked that its server is stopped. */
public final class SecureCommand {

    private static final int REFUSED = 1;
    private static final int USAGE = 2;

    private SecureCommand() {
    }

    public static void main(String[] arguments) {
        System.exit(run(arguments, System.getenv(), Instant.now(), isTerminal(), new PrintWriter(System.out, true, UTF_8),
                new PrintWriter(System.err, true, UTF_8)));
    }

    /** Returns the exit code. */
    static int run(String[] arguments, Map<String, String> variables, Instant now, boolean terminal, PrintWriter out, PrintWriter err) {
        Options options = new Options();
        CommandLine parser = new CommandLine(options).setExpandAtFiles(false);
        try {
            parser.parseArgs(arguments);
            options.validate();
        } catch (CommandLine.ParameterException | SetupException e) {
            err.println(e.getMessage());
            err.println("See: bin/milena secure --help");
            return USAGE;
        }
        if (options.help) {
            parser.usage(out);
            return 0;
        }
        try {
            new SecureSetup(base(variables), options, variables).run(now).print(out, terminal || options.showPassword);
            return 0;
        } catch (SetupException e) {
            err.println(e.getMessage());
            err.println("Nothing was changed.");
        } catch (GeneralSecurityException | IOException e) {
            err.println("The installation could not be secured (" + e + "). Fix the cause, and run the command again before you start the server.");
        }
        return REFUSED;
    }

    private static Path base(Map<String, String> variables) {
        if (!variables.containsKey("MILENA_BASE")) {
            throw new SetupException("MILENA_BASE is not set. Run this command as: bin/milena secure");
        }
        try {
            return Path.of(variables.get("MILENA_BASE")).toAbsolutePath();
        } catch (InvalidPathException e) {
            throw new SetupException("MILENA_BASE contains characters that this locale lacks. Set LC_ALL=C.UTF-8.");
        }
    }

    /** JDK 22 to 24 provide a console even if the output is redirected. */
    private static boolean isTerminal() {
        Console console = System.console();
        try {
            return console != null && (Runtime.version().feature() < 22 || (boolean) Console.class.getMethod("isTerminal").invoke(console));
        } catch (ReflectiveOperationException e) {
            return false;
        }
    }
}
