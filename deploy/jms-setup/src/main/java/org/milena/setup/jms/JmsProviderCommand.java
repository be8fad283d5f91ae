package org.milena.setup.jms;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import picocli.CommandLine;

/** The entry point. */
public final class JmsProviderCommand {

    private static final int REFUSED = 1;
    private static final int USAGE = 2;

    private JmsProviderCommand() {
    }

    public static void main(String[] arguments) {
        System.exit(run(arguments, new PrintWriter(System.out, true, UTF_8), new PrintWriter(System.err, true, UTF_8)));
    }

    /** Returns the exit code. */
    static int run(String[] arguments, PrintWriter out, PrintWriter err) {
        Options options = new Options();
        CommandLine parser = new CommandLine(options).setExpandAtFiles(false).setOverwrittenOptionsAllowed(true);
        try {
            parser.parseArgs(arguments);
            if (options.help) {
                parser.usage(out);
                return 0;
            }
            options.validate();
        } catch (CommandLine.ParameterException | SwitchException e) {
            err.println(e.getMessage());
            err.println("See: bin/milena jms-provider --help");
            return USAGE;
        }
        try (ExitDelay delay = new ExitDelay(err)) {
            return runWith(options, delay, out, err);
        }
    }

    private static int runWith(Options options, ExitDelay delay, PrintWriter out, PrintWriter err) {
        try {
            return switchProvider(options.payara == null ? new WildFlyServer(options) : new PayaraServer(options), options, delay, out);
        } catch (SwitchException e) {
            err.println(e.getMessage());
        } catch (IOException e) {
            err.println("The command failed (" + e + "). Run it on the server's machine, as the server's user.");
        }
        return REFUSED;
    }

    private static int switchProvider(Server server, Options options, ExitDelay delay, PrintWriter out) throws IOException {
        Findings findings = new Findings(options.abandonMessages);
        server.inspect(findings);
        findings.print(out);
        if (findings.isRefused()) {
            out.println("Nothing was changed.");
            return REFUSED;
        }
        if (!findings.hasChanges()) {
            out.println("Milena is the default provider. Nothing needs to change.");
        } else if (options.check) {
            out.println("Nothing was changed. Run the command without --check to make these changes.");
        } else if (server.hasInterruptedMove()) {
            server.finishMove(out);
            out.println("Milena is the default provider.");
        } else {
            Path configuration = server.configurationFile();
            Path backup = backUp(configuration);
            out.println("To go back, stop the server and copy " + backup + " to " + configuration + ".");
            delay.begin();
            server.stopSenders();
            applyOrRestore(server, backup);
            delay.close(); // a move may be interrupted
            server.finishMove(out);
            out.println("Milena is the default provider.");
        }
        return 0;
    }

    static void applyOrRestore(Server server, Path backup) {
        try {
            server.apply();
        } catch (IOException | RuntimeException e) {
            throw new SwitchException("The change has failed. " + reason(e) + "\n" + restore(server, backup));
        }
    }

    private static String restore(Server server, Path backup) {
        try {
            return "The old configuration is restored. " + server.restore(backup) + "\nA message that was sent to Milena meanwhile stays there.";
        } catch (IOException | RuntimeException e) {
            return "Going back has failed too. " + reason(e) + "\nStop the server, copy " + backup + " to " + server.configurationFile()
                    + ", and start it.";
        }
    }

    private static String reason(Exception failure) {
        return failure instanceof SwitchException ? failure.getMessage() : failure.toString();
    }

    /** Never overwrites a backup, so the first one remains the configuration with the old provider. */
    private static Path backUp(Path file) throws IOException {
        for (int number = 1; ; number++) {
            Path backup = Path.of(file + ".before-milena-jms." + number);
            if (!Files.exists(backup)) {
                return Files.copy(file, backup, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
