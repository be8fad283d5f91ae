package org.milena.connect.logging;

import java.util.logging.Logger;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** Passes the messages at or above its own level to {@code java.util.logging}, which both servers write to their log. */
final class ServerLogger extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1;
    private static final int TRACE = LogLevels.NAMES.indexOf("TRACE");
    private static final int DEBUG = LogLevels.NAMES.indexOf("DEBUG");
    private static final int INFO = LogLevels.NAMES.indexOf("INFO");
    private static final int WARN = LogLevels.NAMES.indexOf("WARN");
    private static final int ERROR = LogLevels.NAMES.indexOf("ERROR");

    private volatile int threshold;

    ServerLogger(String name, String level) {
        this.name = name;
        setLevel(level);
    }

    void setLevel(String level) {
        threshold = LogLevels.NAMES.indexOf(level);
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
