package org.milena.connect.runtime;

import org.apache.kafka.common.utils.internals.Exit;

/** Turns Kafka's requests to end the JVM into exceptions. {@link Exit} is static, but belongs to the WAR's own copy of kafka-clients. */
final class ExitGuard {
    private ExitGuard() {
    }

    static void install() {
        Exit.Procedure refuse = (status, message) -> {
            throw new ExitRefusedException(status, message);
        };
        Exit.setExitProcedure(refuse);
        Exit.setHaltProcedure(refuse);
        // A shutdown hook would keep the deployment's class loader until the server ends.
        Exit.setShutdownHookAdder((name, hook) -> { });
    }

    /** Thrown to the code that requested the exit. */
    static final class ExitRefusedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        ExitRefusedException(int status, String message) {
            super("Refused to end the application server with status " + status + (message == null ? "" : ": " + message));
        }
    }
}
