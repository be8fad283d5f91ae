package org.milena.connector.spi;

import java.lang.System.Logger.Level;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * What the application server knows about a deployed WAR or EAR, and no Jakarta API reports (decision 89). The adapter and the CDI layer each use
 * their own copy, so this is not passed between them. Thread-safe.
 */
public interface ServerDeployment {

    /** On another server. It counts as started, so that its listeners start with their web module. */
    ServerDeployment UNKNOWN = new ServerDeployment() {
        @Override
        public boolean hasStarted() {
            return true;
        }

        @Override
        public OptionalInt webModules() {
            return OptionalInt.empty();
        }
    };

    /** Whether all modules have started, with their startup singletons and load-on-startup servlets. */
    boolean hasStarted();

    /** The number of web modules, including those that have not started yet. */
    OptionalInt webModules();

    /** Whether the server's MicroProfile Config leaves out the config files of this module. */
    default boolean ignoresConfigFilesOf(ClassLoader module) {
        return false;
    }

    /** Registers a MicroProfile readiness check until undeployment, on a server that finds only those of web modules by itself. */
    default void addReadinessCheckWithoutWebModule(Supplier<Object> check) {
        // WildFly finds it.
    }

    /** Removes the health checks of a deployment that is failing, on a server that would keep them. */
    default void removeHealthChecks() {
        // WildFly removes them.
    }

    /** @param module the class loader of any module or library of the deployment */
    static ServerDeployment of(ClassLoader module) {
        try {
            if (WildFlyDeployment.isModule(module)) {
                return WildFlyDeployment.of(module);
            }
            return PayaraDeployment.isModule(module) ? PayaraDeployment.of(module) : UNKNOWN;
        } catch (ReflectiveOperationException | RuntimeException e) {
            System.getLogger(ServerDeployment.class.getName()).log(Level.WARNING, "This application server's version is not recognized, so"
                    + " listeners may start before their application has. Give them paused = true, and resume them when it is ready", e);
            return UNKNOWN;
        }
    }

    /** Whether this is the class loader of a WAR. False on servers other than WildFly and Payara. */
    static boolean isWebModule(ClassLoader module) {
        return WildFlyDeployment.isWebModule(module) || PayaraDeployment.isWebModule(module);
    }
}
