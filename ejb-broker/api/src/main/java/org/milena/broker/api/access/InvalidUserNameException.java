package org.milena.broker.api.access;

import jakarta.ejb.ApplicationException;
import org.milena.broker.api.operation.OperationException;

/** Reports that an operation was refused because of the user's name, so that another name may succeed. */
@ApplicationException
public class InvalidUserNameException extends OperationException {

    private static final long serialVersionUID = 1;

    /** Takes the error and the message from {@code refusal}. */
    public InvalidUserNameException(OperationException refusal) {
        super(refusal.code(), refusal.error(), refusal.retriable(), refusal.getMessage());
    }
}
