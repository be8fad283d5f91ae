package org.milena.broker.backup.format;

/** A backup, restore or promotion cannot go on. The message is for an operator, and names the cause. */
public class BackupException extends RuntimeException {

    /** An object is missing or has other bytes than were written, so repeating the request does not help. */
    public static final class Damaged extends BackupException {
        private static final long serialVersionUID = 1L;

        public Damaged(String message) {
            super(message);
        }
    }

    private static final long serialVersionUID = 1L;

    public BackupException(String message) {
        super(message);
    }

    public BackupException(String message, Throwable cause) {
        super(message, cause);
    }
}
