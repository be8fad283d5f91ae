package org.milena.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Map;

/** The option {@code --bundle} of {@code bin/milena}. The launcher has created the base, and holds its lock unless the server is running. */
public final class BundleCommand {

    private static final int REFUSED = 1;

    private BundleCommand() {
    }

    /** The arguments are the base, the bundle, and {@code running} or {@code stopped}. */
    public static void main(String[] arguments) {
        System.exit(run(Path.of(arguments[0]), Path.of(arguments[1]), arguments[2].equals("running"), System.getenv(), Instant.now(),
                new PrintWriter(System.out, true, UTF_8), new PrintWriter(System.err, true, UTF_8)));
    }

    /** Returns the exit code. */
    static int run(Path base, Path bundle, boolean serverRunning, Map<String, String> variables, Instant now, PrintWriter out, PrintWriter err) {
        try {
            new BundleSetup(base, Bundle.read(bundle), variables, now).run(serverRunning).forEach(out::println);
            return 0;
        } catch (SetupException e) {
            err.println(e.getMessage());
            err.println("The bundle was not applied.");
        } catch (GeneralSecurityException | IOException e) {
            err.println("The bundle could not be applied (" + e + "). Fix the cause, and run the command again.");
        }
        return REFUSED;
    }
}
