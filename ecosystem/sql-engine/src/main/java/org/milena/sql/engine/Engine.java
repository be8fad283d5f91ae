package org.milena.sql.engine;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.flink.runtime.util.EnvironmentInformation;
import org.apache.flink.util.FileUtils;
import org.milena.sql.engine.protocol.EngineException;
import org.milena.sql.engine.protocol.ErrorCode;
import org.milena.sql.engine.protocol.Json;
import org.milena.sql.engine.protocol.Operation;
import org.milena.sql.engine.protocol.Settings;

/** The handler of all requests. It serves {@code ping} at any time, {@code configure} once, and the other operations after that. */
public final class Engine implements Operation, AutoCloseable {
    private final Consumer<Path> beforeFlink;
    private volatile Operations operations;

    /** {@code beforeFlink} is called with the empty run directory before Flink reads any of its defaults. */
    public Engine(Consumer<Path> beforeFlink) {
        this.beforeFlink = beforeFlink;
    }

    @Override
    public Object call(JsonNode request) throws Exception {
        String operation = Json.text(request, "op");
        if (operation.equals("ping")) {
            return null;
        } else if (operation.equals("configure")) {
            return configure(Settings.of(request.path("settings")));
        } else if (operations == null) {
            throw new EngineException(ErrorCode.BAD_REQUEST, "The first request must be configure.");
        }
        return operations.call(request);
    }

    private synchronized Object configure(Settings settings) {
        if (operations != null) {
            throw new EngineException(ErrorCode.BAD_REQUEST, "The engine is configured already.");
        }
        Path run = settings.runDirectory();
        try {
            FileUtils.deleteDirectory(run.toFile());
            Files.createDirectories(run);
            // Flink keeps submitted jobs here, and they hold their authors' logins.
            if (run.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.setPosixFilePermissions(run, PosixFilePermissions.fromString("rwx------"));
            }
        } catch (IOException e) {
            throw new EngineException(ErrorCode.UNAVAILABLE, "The SQL engine cannot use its directory " + run + " (" + e + ").", e);
        }
        beforeFlink.accept(run);
        operations = new Operations(settings);
        return Map.of("flinkVersion", EnvironmentInformation.getVersion());
    }

    @Override
    public synchronized void close() {
        if (operations != null) {
            operations.close();
        }
    }
}
