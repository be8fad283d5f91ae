package org.milena.jdbc;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.HexFormat;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;

/** What the XA interfaces lack: equality and text for Xids, and exceptions with both a code and a message. */
final class Xa {

    private record ParsedXid(int getFormatId, byte[] getGlobalTransactionId, byte[] getBranchQualifier) implements Xid {
    }

    private Xa() {
    }

    static boolean same(Xid one, Xid other) {
        return one == other || (sameTransaction(one, other) && Arrays.equals(one.getBranchQualifier(), other.getBranchQualifier()));
    }

    static boolean sameTransaction(Xid one, Xid other) {
        return one.getFormatId() == other.getFormatId() && Arrays.equals(one.getGlobalTransactionId(), other.getGlobalTransactionId());
    }

    static String text(Xid xid) {
        HexFormat hex = HexFormat.of();
        return xid.getFormatId() + ":" + hex.formatHex(xid.getGlobalTransactionId()) + ":" + hex.formatHex(xid.getBranchQualifier());
    }

    /** The reverse of {@link #text}. */
    static Xid parse(String text) {
        String[] parts = text.split(":", -1);
        return new ParsedXid(Integer.parseInt(parts[0]), HexFormat.of().parseHex(parts[1]), HexFormat.of().parseHex(parts[2]));
    }

    static boolean isRollback(XAException failure) {
        return failure.errorCode >= XAException.XA_RBBASE && failure.errorCode <= XAException.XA_RBEND;
    }

    /** The database's own exception becomes the direct cause, where applications and the connector look for its SQLState. */
    static XAException failure(int code, String message, Throwable cause) {
        XAException failure = new XAException(message);
        failure.errorCode = code;
        failure.initCause(databaseFailure(cause));
        return failure;
    }

    static String reason(Throwable failure) {
        Throwable cause = databaseFailure(failure);
        return cause.getMessage() != null ? cause.getMessage() : cause.toString();
    }

    private static Throwable databaseFailure(Throwable failure) {
        return failure instanceof XAException && failure.getCause() instanceof SQLException sql ? sql : failure;
    }
}
