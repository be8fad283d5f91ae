package org.milena.service.logging;

import java.util.List;
import java.util.logging.Logger;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** Passes the messages at or above its own level to {@code java.util.logging}, which both servers write to their log. */
public final class ServerLogger extends LegacyAbstractLogger {
    /** Log4j's levels, from the most verbose. */
    public static final List<String> LEVELS = List.of("ALL", "TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL", "OFF");

    private static final long serialVersionUID = 1;
    private static final int TRACE = LEVELS.indexOf("TRACE");
    private static final int DEBUG = LEVELS.indexOf("DEBUG");
    private static final int INFO = LEVELS.indexOf("INFO");
    private static final int WARN = LEVELS.indexOf("WARN");
    private static final int ERROR = LEVELS.indexOf("ERROR");

    private volatile int threshold;

    /** @param level one of {@link #LEVELS} */
    public ServerLogger(String name, String level) {
        this.name = name;
        setLevel(level);
    }

    public void setLevel(String level) {
        threshold = LEVELS.indexOf(level);
    }

    @Override
    public boolean isTraceEnabled() {
        return threshold <= TRACE;
    }

    @Override
    public boolean isDebugEnabled() {
        return threshold <= DEBUG;
    }

    @Override
    public boolean isInfoEnabled() {
        return threshold <= INFO;
    }

    @Override
    public boolean isWarnEnabled() {
        return threshold <= WARN;
    }

    @Override
    public boolean isErrorEnabled() {
        return threshold <= ERROR;
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return null;
    }

    /** A server drops what is below INFO unless it is reconfigured, so such a message is logged at INFO with its real level in the text. */
    @Override
    protected void handleNormalizedLoggingCall(Level level, Marker marker, String pattern, Object[] arguments, Throwable thrown) {
        java.util.logging.Level shown = switch (level) {
            case ERROR -> java.util.logging.Level.SEVERE;
            case WARN -> java.util.logging.Level.WARNING;
            default -> java.util.logging.Level.INFO;
        };
        String prefix = level.toInt() < Level.INFO.toInt() ? level + ": " : "";
        Logger.getLogger(name).logp(shown, name, null, thrown, () -> prefix + MessageFormatter.basicArrayFormat(pattern, arguments));
    }
}
