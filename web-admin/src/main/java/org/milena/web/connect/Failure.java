package org.milena.web.connect;

import java.util.List;

/**
 * Why a connector or task failed.
 *
 * @param rootCause the innermost exception with its message; Connect's outer ones say only that the task was stopped
 * @param trace     the whole stack trace
 */
public record Failure(String rootCause, String trace) {

    private static final String CAUSED_BY = "Caused by: ";
    private static final int MAX_CAUSE_LENGTH = 1000;

    /** Null for an empty trace. */
    static Failure of(String trace) {
        if (trace.isBlank()) {
            return null;
        }
        List<String> lines = trace.lines().toList();
        int start = 0;
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith(CAUSED_BY)) { // the causes of suppressed exceptions are indented
                start = i;
            }
        }
        int end = start + 1;
        while (end < lines.size() && !lines.get(end).matches("\\t(at |\\.\\.\\. |Suppressed: ).*")) {
            end++;
        }
        String cause = String.join("\n", lines.subList(start, end)).replaceFirst("^(" + CAUSED_BY + ")?([a-z0-9_]+\\.){0,20}(?=[A-Z])", "").strip();
        return new Failure(cause.length() > MAX_CAUSE_LENGTH ? cause.substring(0, MAX_CAUSE_LENGTH) + "…" : cause, trace);
    }
}
