package org.milena.tools.common;

/** A command has failed. The message names the cause, and has no final period. */
public final class ToolException extends Exception {

    private static final long serialVersionUID = 1;

    private final boolean usage;

    private ToolException(String message, boolean usage) {
        super(message);
        this.usage = usage;
    }

    public ToolException(String message) {
        this(message, false);
    }

    /** The command line is wrong. */
    public static ToolException usage(String message) {
        return new ToolException(message, true);
    }

    public boolean isUsage() {
        return usage;
    }
}
