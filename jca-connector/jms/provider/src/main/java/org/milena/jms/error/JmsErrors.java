package org.milena.jms.error;

import jakarta.jms.IllegalStateException;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.InvalidClientIDRuntimeException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.InvalidSelectorRuntimeException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageFormatRuntimeException;
import jakarta.jms.MessageNotWriteableException;
import jakarta.jms.MessageNotWriteableRuntimeException;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.ResourceAllocationRuntimeException;
import jakarta.jms.TransactionInProgressException;
import jakarta.jms.TransactionInProgressRuntimeException;
import jakarta.jms.TransactionRolledBackException;
import jakarta.jms.TransactionRolledBackRuntimeException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.client.ClientException;

/** Chooses the exception that Jakarta Messaging specifies for a failure. The cause is always kept, also as the linked exception. */
public final class JmsErrors {

    /** A call of the classic API. */
    @FunctionalInterface
    public interface Call<T> {

        T call() throws JMSException;
    }

    /** A call of the classic API without a result. */
    @FunctionalInterface
    public interface Action {

        void run() throws JMSException;
    }

    private JmsErrors() {
    }

    /** The error code of the result is the name of Kafka's error, if there is one. */
    public static JMSException of(ClientException cause) {
        String message = cause.getMessage() + (cause.outcomeUnknown() ? ". It is unknown whether the broker has carried out the request" : "");
        String code = cause.error() == null ? null : cause.error().name();
        if (cause.isAccessFailure() && !cause.isTemporary()) {
            return caused(new JMSSecurityException(message, code), cause);
        }
        return caused(switch (cause.error() == null ? Errors.NONE : cause.error()) {
            case TOPIC_AUTHORIZATION_FAILED, GROUP_AUTHORIZATION_FAILED, TRANSACTIONAL_ID_AUTHORIZATION_FAILED, CLUSTER_AUTHORIZATION_FAILED ->
                    new JMSSecurityException(message, code);
            case INVALID_TOPIC_EXCEPTION, UNKNOWN_TOPIC_OR_PARTITION, GROUP_ID_NOT_FOUND -> new InvalidDestinationException(message, code);
            case DUPLICATE_RESOURCE -> new InvalidClientIDException(message, code);
            case POLICY_VIOLATION -> new ResourceAllocationException(message, code);
            default -> new JMSException(message, code);
        }, cause);
    }

    public static <T extends JMSException> T caused(T failure, Exception cause) {
        failure.setLinkedException(cause);
        failure.initCause(cause);
        return failure;
    }

    /** Keeps the thread's interrupt. */
    public static JMSException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return caused(new JMSException("The thread was interrupted"), cause);
    }

    /** Makes a call for the simplified API. */
    public static <T> T get(Call<T> call) {
        try {
            return call.call();
        } catch (JMSException e) {
            throw unchecked(e);
        }
    }

    /** Makes a call for the simplified API. */
    public static void run(Action action) {
        try {
            action.run();
        } catch (JMSException e) {
            throw unchecked(e);
        }
    }

    public static JMSRuntimeException unchecked(JMSException cause) {
        String message = cause.getMessage();
        String code = cause.getErrorCode();
        return cause instanceof IllegalStateException ? new IllegalStateRuntimeException(message, code, cause)
                : cause instanceof InvalidClientIDException ? new InvalidClientIDRuntimeException(message, code, cause)
                : cause instanceof InvalidDestinationException ? new InvalidDestinationRuntimeException(message, code, cause)
                : cause instanceof InvalidSelectorException ? new InvalidSelectorRuntimeException(message, code, cause)
                : cause instanceof JMSSecurityException ? new JMSSecurityRuntimeException(message, code, cause)
                : cause instanceof MessageFormatException ? new MessageFormatRuntimeException(message, code, cause)
                : cause instanceof MessageNotWriteableException ? new MessageNotWriteableRuntimeException(message, code, cause)
                : cause instanceof ResourceAllocationException ? new ResourceAllocationRuntimeException(message, code, cause)
                : cause instanceof TransactionInProgressException ? new TransactionInProgressRuntimeException(message, code, cause)
                : cause instanceof TransactionRolledBackException ? new TransactionRolledBackRuntimeException(message, code, cause)
                : new JMSRuntimeException(message, code, cause);
    }
}
