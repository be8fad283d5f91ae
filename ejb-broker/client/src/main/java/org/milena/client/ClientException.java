package org.milena.client;

import java.util.List;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.connector.RecordMetadata;

/** A request that failed: by the broker's word ({@link #error}), or because the broker could not be asked. */
public final class ClientException extends Exception {

    private static final long serialVersionUID = 1L;

    private final Errors error;
    private final boolean outcomeUnknown;
    private boolean gaveUp;
    private boolean cutShort;
    private long holder = -1;
    private String accessFailure;
    private final transient List<RecordMetadata> results;

    private ClientException(String message, Errors error, boolean outcomeUnknown, Throwable cause, List<RecordMetadata> results) {
        super(message, cause);
        this.error = error;
        this.outcomeUnknown = outcomeUnknown;
        this.results = results;
    }

    /** The broker said no, or asks to try again. */
    static ClientException of(String message, Errors error) {
        return of(message, error, Needs.UNKNOWN);
    }

    /** Likewise. If the error is an authorization failure, the message names the missing ACL. */
    static ClientException of(String message, Errors error, Needs needs) {
        String missing = error == null ? null : needs.missing(error);
        String text = missing == null ? message : message.replaceFirst("\\.$", "") + ". Grant the client's principal " + missing;
        return new ClientException(text, error, false, null, null).withAccessFailure(missing);
    }

    /** The broker refused a request, and the message already has the remedy. */
    static ClientException refused(String message, Errors error) {
        return new ClientException(message, error, false, null, null);
    }

    /** TLS or the login failed, so no request was sent. @param error null for TLS, which has no error code */
    static ClientException notAuthenticated(String message, Errors error, Throwable cause) {
        return new ClientException(message, error, false, cause, null).withAccessFailure(message);
    }

    /** The caller's time ran out while the credentials were being obtained. */
    static ClientException loginPending(String message, Throwable cause) {
        return notAuthenticated(message, Errors.NETWORK_EXCEPTION, cause).cutShort();
    }

    private ClientException withAccessFailure(String reason) {
        accessFailure = reason;
        return this;
    }

    /** The connection broke or gave no answer: who knows whether the request was carried out. */
    static ClientException unanswered(String message, Throwable cause) {
        return new ClientException(message, Errors.NETWORK_EXCEPTION, true, cause, null);
    }

    /** The request was never sent. */
    static ClientException unreachable(String message, Throwable cause) {
        return new ClientException(message, Errors.NETWORK_EXCEPTION, false, cause, null);
    }

    /** Apache Kafka, or a Milena from before there were branches. */
    static ClientException noBranches(Endpoint endpoint) {
        return of(endpoint + " does not support XA transactions, which need Milena's durable prepare. With Apache Kafka, use LocalTransaction"
                + " or NoTransaction as the connection factory's transaction support", Errors.UNSUPPORTED_VERSION);
    }

    /** Two servers of one name can't be told apart: each would roll back what the other has open. */
    static ClientException nameTaken(String resourceManager) {
        return of("Another running application server uses the resource manager name " + resourceManager + " at this broker. "
                + "Give each server a unique name with the property resourceManager or, for the whole server, "
                + "the system property milena.connector.server.name",
                Errors.DUPLICATE_RESOURCE);
    }

    /** This client was closed: no further attempt will do better. */
    static ClientException closed() {
        return new ClientException("The client is closed", null, false, null, null);
    }

    /** The caller's deadline ended the waiting, which says nothing of the broker. */
    ClientException cutShort() {
        cutShort = true;
        return this;
    }

    /** The transaction of this producer stands in the way. */
    ClientException heldBy(long producerId) {
        holder = producerId;
        return this;
    }

    /** The producer whose transaction stands in the way; -1: nobody said one. */
    long holder() {
        return holder;
    }

    /** Of this failure and the one before it (may be null), the one that tells more. */
    ClientException orBefore(ClientException before) {
        return cutShort && before != null ? before : this;
    }

    static ClientException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new ClientException("Interrupted while waiting for the broker", null, true, cause, null);
    }

    /** The time is over; {@code last} tells why the attempts before failed, if there were any. */
    static ClientException timedOut(String what, Deadline deadline, ClientException last, boolean outcomeUnknown) {
        ClientException timedOut = new ClientException(what + " " + deadline + (last == null ? "" : "; last: " + last.getMessage()),
                last == null ? Errors.REQUEST_TIMED_OUT : last.error(), outcomeUnknown, last, null);
        timedOut.gaveUp = true;
        return timedOut.withAccessFailure(last == null ? null : last.accessFailure);
    }

    ClientException withOutcomeUnknown() {
        return new ClientException(getMessage(), error, true, getCause(), results).withAccessFailure(accessFailure);
    }

    ClientException withResults(String message, List<RecordMetadata> partial) {
        return new ClientException(message, error, outcomeUnknown, this, partial).withAccessFailure(accessFailure);
    }

    /** Null where no broker said one. */
    public Errors error() {
        return error;
    }

    /** True when what failed may have happened nevertheless. */
    public boolean outcomeUnknown() {
        return outcomeUnknown;
    }

    /** Of a send of many records: where each is, null for those not sent. Null when it was no such send. */
    public List<RecordMetadata> results() {
        return results;
    }

    /** The broker could not be reached, was not ready or too slow: another time the same may succeed. */
    public boolean isTemporary() {
        return error != null && error.exception() instanceof RetriableException;
    }

    /** Whether records were refused for what they contain, so that they would be refused again. */
    public boolean isAboutRecords() {
        return Delivery.RECORD_ERRORS.contains(error);
    }

    /** Whether TLS, the login or an ACL stood in the way. That says nothing about a record or a branch, and ends when an operator fixes it. */
    public boolean isAccessFailure() {
        return accessFailure != null;
    }

    /** The missing ACL, or why the login failed; equal for failures with the same remedy. Null unless {@link #isAccessFailure}. */
    public String accessFailure() {
        return accessFailure;
    }

    /** The broker has ended the transaction, or never heard of it. */
    public boolean isTransactionGone() {
        return error == Errors.INVALID_PRODUCER_EPOCH || error == Errors.PRODUCER_FENCED || error == Errors.INVALID_PRODUCER_ID_MAPPING
                || error == Errors.INVALID_TXN_STATE;
    }

    /** Worth another attempt; not so once somebody has made them all. */
    boolean retriable() {
        return !gaveUp && isTemporary();
    }
}
