package org.milena.tests.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;

/** Until it is closed, every logger of this JVM writes to one file at its finest level, with stack traces. */
final class FinestLog implements AutoCloseable {

    private final Logger root = Logger.getLogger("");
    private final List<Handler> formerHandlers = List.of(root.getHandlers());
    private final Map<Logger, Level> formerLevels = new HashMap<>();
    private final Handler handler;

    FinestLog(Path file) throws IOException {
        handler = new StreamHandler(Files.newOutputStream(file), new SimpleFormatter());
        handler.setLevel(Level.ALL);
        formerHandlers.forEach(root::removeHandler);
        root.addHandler(handler);
        setFinest(Logger.getLogger("org.apache.kafka")); // would get its level from logging.properties when it is first used
        Collections.list(LogManager.getLogManager().getLoggerNames()).forEach(name -> setFinest(Logger.getLogger(name)));
    }

    private void setFinest(Logger logger) {
        if (logger.getLevel() != null) {
            formerLevels.putIfAbsent(logger, logger.getLevel());
            logger.setLevel(Level.ALL);
        }
    }

    @Override
    public void close() {
        formerLevels.forEach(Logger::setLevel);
        root.removeHandler(handler);
        formerHandlers.forEach(root::addHandler);
        handler.close();
    }
}
