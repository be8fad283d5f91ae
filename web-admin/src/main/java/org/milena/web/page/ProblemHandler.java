package org.milena.web.page;

import jakarta.faces.FacesException;
import jakarta.faces.application.ViewExpiredException;
import jakarta.faces.context.ExceptionHandler;
import jakarta.faces.context.ExceptionHandlerFactory;
import jakarta.faces.context.ExceptionHandlerWrapper;
import jakarta.faces.context.FacesContext;
import jakarta.faces.event.ExceptionQueuedEvent;
import jakarta.faces.event.PhaseId;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Iterator;
import java.util.regex.Pattern;
import org.milena.broker.api.operation.OperationException;
import org.milena.registry.model.RegistryException;
import org.omnifaces.util.Exceptions;
import org.omnifaces.util.Faces;
import org.omnifaces.util.Messages;

/**
 * Shows the error of a failed operation or of invalid input on the page that sent the request. An expired view results in HTTP status 409. Any other
 * exception is a bug in the page and is left to the application server.
 */
public class ProblemHandler extends ExceptionHandlerWrapper {

    /**
     * The request attribute that is set if the topic, group or other item that the page shows could not be loaded. The template then shows only the
     * error message.
     */
    static final String LOAD_FAILED = "nothing";

    private static final Pattern NOT_FOUND_ERROR = Pattern.compile("UNKNOWN_.*|.*_NOT_FOUND");

    /** Creates a handler for each request. */
    public static class Factory extends ExceptionHandlerFactory {

        public Factory(ExceptionHandlerFactory wrapped) {
            super(wrapped);
        }

        @Override
        public ExceptionHandler getExceptionHandler() {
            return new ProblemHandler(getWrapped().getExceptionHandler());
        }
    }

    ProblemHandler(ExceptionHandler wrapped) {
        super(wrapped);
    }

    @Override
    public void handle() throws FacesException {
        FacesContext context = FacesContext.getCurrentInstance();
        for (Iterator<ExceptionQueuedEvent> events = getUnhandledExceptionQueuedEvents().iterator(); events.hasNext();) {
            Throwable cause = relevantCause(events.next().getContext().getException());
            if (cause instanceof ViewExpiredException) {
                events.remove();
                Faces.responseSendError(HttpServletResponse.SC_CONFLICT, null);
            } else if (context.getCurrentPhaseId() != PhaseId.RENDER_RESPONSE && isExpected(cause)) {
                events.remove();
                if (!context.isPostback()) {
                    Faces.setRequestAttribute(LOAD_FAILED, true);
                    Faces.getExternalContext().setResponseStatus(status(cause));
                }
                Messages.addGlobalError("{0}", cause.getMessage());
                context.renderResponse();
            }
        }
        getWrapped().handle();
    }

    private static boolean isExpected(Throwable cause) {
        return cause instanceof OperationException || cause instanceof InputException || cause instanceof RegistryException;
    }

    /** Returns 404 for a missing item and 403 for a denial. For every other error, the page with the message is served with status 200. */
    private static int status(Throwable cause) {
        if (cause instanceof RegistryException registryError) {
            int status = registryError.error().status();
            return status == HttpServletResponse.SC_NOT_FOUND || status == HttpServletResponse.SC_FORBIDDEN ? status : HttpServletResponse.SC_OK;
        }
        String error = cause instanceof OperationException failed ? failed.error() : "";
        return NOT_FOUND_ERROR.matcher(error).matches() ? HttpServletResponse.SC_NOT_FOUND
                : error.endsWith("_AUTHORIZATION_FAILED") ? HttpServletResponse.SC_FORBIDDEN : HttpServletResponse.SC_OK;
    }

    private static Throwable relevantCause(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (isExpected(cause) || cause instanceof ViewExpiredException) {
                return cause;
            }
        }
        return Exceptions.unwrap(thrown);
    }
}
