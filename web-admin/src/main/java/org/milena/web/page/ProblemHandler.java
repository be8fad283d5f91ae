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

/** Shows why an operation failed on the page where it was asked for. Whatever else fails is the page's own fault, and left to the server. */
public class ProblemHandler extends ExceptionHandlerWrapper {

    /** Of the request: the page has nothing to show, because what it is about could not be loaded. Its template then shows the reason alone. */
    static final String NOTHING = "nothing";

    private static final Pattern MISSING = Pattern.compile("UNKNOWN_.*|.*_NOT_FOUND");

    /** Makes one for each request. */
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
            Throwable cause = root(events.next().getContext().getException());
            if (cause instanceof ViewExpiredException) {
                events.remove();
                Faces.responseSendError(HttpServletResponse.SC_CONFLICT, null);
            } else if (context.getCurrentPhaseId() != PhaseId.RENDER_RESPONSE && isRefusal(cause)) {
                events.remove();
                if (!context.isPostback()) {
                    Faces.setRequestAttribute(NOTHING, true);
                    Faces.getExternalContext().setResponseStatus(status(cause));
                }
                Messages.addGlobalError("{0}", cause.getMessage());
                context.renderResponse();
            }
        }
        getWrapped().handle();
    }

    private static boolean isRefusal(Throwable cause) {
        return cause instanceof OperationException || cause instanceof InputException || cause instanceof RegistryException;
    }

    private static int status(Throwable cause) {
        if (cause instanceof RegistryException refused) {
            int status = refused.error().status();
            return status == HttpServletResponse.SC_NOT_FOUND || status == HttpServletResponse.SC_FORBIDDEN ? status : HttpServletResponse.SC_OK;
        }
        String error = cause instanceof OperationException failed ? failed.error() : "";
        return MISSING.matcher(error).matches() ? HttpServletResponse.SC_NOT_FOUND
                : error.endsWith("_AUTHORIZATION_FAILED") ? HttpServletResponse.SC_FORBIDDEN : HttpServletResponse.SC_OK;
    }

    private static Throwable root(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (isRefusal(cause) || cause instanceof ViewExpiredException) {
                return cause;
            }
        }
        return Exceptions.unwrap(thrown);
    }
}
