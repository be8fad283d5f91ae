package org.milena.protocol.message;

/** The largest values of fields on which a client and the broker must agree. */
public final class MessageLimits {

    /** Of an application, a server, a listener's name, its method and its state. */
    public static final int LISTENER_NAME_CHARS = 255;
    /** Of an Xid and of the names beside it. The longest Xid has 269 characters. */
    public static final int XA_NAME_CHARS = 300;
    /** Of an error or a cause. A string on the wire holds at most 32,767 bytes. */
    public static final int TEXT_CHARS = 1_000;
    /** ReportPendingCommits describes the oldest. */
    public static final int PENDING_COMMITS = 50;
    /** An offset or acknowledgement, the records, and the vote. */
    public static final int CHAINED_REQUESTS = 3;
    /** ListShareRecords reduces a larger request to this. */
    public static final int LISTED_RECORDS = 1_000;
    /** In one WatchShareRecords request, so that it does not keep the broker's event loop for long. More close the connection. */
    public static final int ADDED_WATCHES = 200;

    private MessageLimits() {
    }

    /** Shortens a text to {@code maxLength} characters, of which the last is an ellipsis. Returns null for null. */
    public static String truncate(String text, int maxLength) {
        if (text == null || text.length() <= maxLength) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(maxLength - 2)) ? maxLength - 2 : maxLength - 1;
        return text.substring(0, end) + "…";
    }
}
