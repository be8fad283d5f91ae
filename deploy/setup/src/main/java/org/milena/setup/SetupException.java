package org.milena.setup;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;

/** A refusal whose message gives the operator the cause and the remedy. It never contains a secret. */
final class SetupException extends RuntimeException {

    SetupException(String message) {
        super(message);
    }

    /** The message of a file system exception is often only the path. */
    static String reason(IOException cause) {
        if (cause instanceof NoSuchFileException) {
            return "it does not exist";
        }
        if (cause instanceof FileAlreadyExistsException) {
            return "the file " + cause.getMessage() + " is in the way";
        }
        return cause instanceof AccessDeniedException ? "permission denied" : cause.getMessage();
    }
}
