package org.milena.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Holds the checkout's {@link MachineLock} while a test class runs: exclusively for a class with {@link NeedsMachine}, shared for any other.
 *
 * <p>JUnit finds this listener on the class path and calls it before Surefire's listener and before any extension. The wait for the lock therefore
 * counts neither against a timeout nor as the time of the class.
 */
public final class MachineSharing implements TestExecutionListener {
    /** The engine and the class. */
    private static final int TOP_LEVEL_SEGMENTS = 2;

    private static MachineLock lock;

    /** Called by JUnit's service loader. */
    public MachineSharing() { }

    @Override
    public void executionStarted(TestIdentifier test) {
        topLevelClass(test).ifPresent(type -> {
            // An interrupt that an earlier test left behind would close the lock's file.
            Thread.interrupted();
            try {
                lock().acquire(type.isAnnotationPresent(NeedsMachine.class));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("Interrupted while " + type.getName() + " waited for the machine", e);
            }
        });
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (topLevelClass(test).isPresent()) {
            try {
                lock().release();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static Optional<Class<?>> topLevelClass(TestIdentifier test) {
        if (test.getUniqueIdObject().getSegments().size() == TOP_LEVEL_SEGMENTS && test.getSource().orElse(null) instanceof ClassSource source) {
            return Optional.of(source.getJavaClass());
        }
        return Optional.empty();
    }

    private static synchronized MachineLock lock() throws IOException {
        if (lock == null) {
            lock = new MachineLock(checkout(Path.of("").toAbsolutePath()).resolve("target/machine.lock"));
        }
        return lock;
    }

    /** The directory of the root POM above a module's directory. */
    static Path checkout(Path module) {
        Path parent = module.getParent();
        return parent != null && Files.exists(parent.resolve("pom.xml")) ? checkout(parent) : module;
    }
}
