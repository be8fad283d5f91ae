package org.milena.connector.schema;

/** Describes why a class that the application contains cannot be used. */
public final class LinkageFailures {

    private LinkageFailures() {
    }

    /** Includes the error's cause, because an {@code ExceptionInInitializerError} has no message. */
    public static String describe(String className, LinkageError error) {
        return "class " + className + " exists but cannot be loaded: " + error + (error.getCause() == null ? "" : ", caused by " + error.getCause())
                + ". Check that the application contains the libraries that the class needs, in matching versions";
    }
}
