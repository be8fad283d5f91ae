package org.milena.tests.console;

import java.util.Locale;

/**
 * Runs the browser tests against a server that is already running. Arguments: the URL of the context root, the bootstrap address, the password of
 * {@code admin}, and optionally a substring that selects tests by name.
 */
public final class RunningConsole {

    private RunningConsole() {
    }

    public static void main(String[] arguments) {
        String nameFilter = arguments.length > 3 ? arguments[3].toLowerCase(Locale.ROOT) : "";
        int failed = 0;
        try (Console console = new Console(arguments[0], arguments[1], arguments[2])) {
            for (var test : PageTests.all().entrySet()) {
                if (!test.getKey().toLowerCase(Locale.ROOT).contains(nameFilter)) {
                    continue;
                }
                try {
                    test.getValue().run(console);
                    System.out.println("ok      " + test.getKey());
                } catch (Exception | AssertionError e) {
                    failed++;
                    System.out.println("FAILED  " + test.getKey());
                    e.printStackTrace(System.out);
                }
            }
        }
        System.exit(failed == 0 ? 0 : 1);
    }
}
