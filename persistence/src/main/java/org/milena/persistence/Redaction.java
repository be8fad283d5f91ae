package org.milena.persistence;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.regex.Pattern;

/** Removes credentials from messages and exceptions: drivers and the pools of application servers quote the URL when they reject it. */
final class Redaction {

    /** H2 separates parameters with semicolons and PostgreSQL with ampersands; each is an ordinary character in the other's passwords. */
    private static final Pattern PARAMETER = Pattern.compile("(?i)(;\\w*password=)(?!\\*\\*\\*)[^;]+|(password=)(?!\\*\\*\\*)[^&]+");
    private static final Pattern USER_INFO = Pattern.compile("(//[^/:@\\s]*:)(?!\\d+[/,])\\S*@");

    private Redaction() {
    }

    static String of(String message) {
        return USER_INFO.matcher(PARAMETER.matcher(message).replaceAll("$1$2***")).replaceAll("$1***@");
    }

    /** Returns the error itself if it shows no credentials, and otherwise a copy with the same stack trace and SQL state. */
    static Throwable of(Throwable error) {
        if (!showsCredentials(error)) {
            return error;
        }
        Throwable copy = new SQLException(of(error.getMessage() == null ? error.toString() : error.getMessage()),
            error instanceof SQLException sql ? sql.getSQLState() : null, error.getCause() == null ? null : of(error.getCause()));
        copy.setStackTrace(error.getStackTrace());
        return copy;
    }

    private static boolean showsCredentials(Throwable error) {
        return error != null && (!of(error.toString()).equals(error.toString()) || showsCredentials(error.getCause())
            || Arrays.stream(error.getSuppressed()).anyMatch(Redaction::showsCredentials));
    }
}
