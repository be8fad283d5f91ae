package org.milena.tests.release;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.milena.cdi.ListenerControl;
import org.milena.cdi.Listeners;
import org.milena.cdi.SendException;

/** Runs the action that the path names on {@link ReleasedCdiBean} or its listener, and responds with the result or the failure. */
@WebServlet("/*")
public class ReleasedCdiServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject
    private transient ReleasedCdiBean bean;
    @Inject
    private transient Listeners listeners;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("text/plain");
        try {
            response.getWriter().print(run(request.getPathInfo(), request.getParameter("id")));
        } catch (SendException e) {
            response.getWriter().print(e.errorCode() + " " + e.isOutcomeUnknown());
        } catch (IllegalStateException e) {
            response.getWriter().print(e.getMessage());
        }
    }

    private Object run(String action, String id) {
        ListenerControl listener = listeners.get("single");
        switch (action) {
            case "/ship", "/roll-back" -> {
                return bean.ship(id, action.equals("/roll-back"));
            }
            case "/too-large" -> bean.sendTooLarge();
            case "/pause" -> listener.pause();
            case "/resume" -> listener.resume();
            default -> { }
        }
        return listener.status();
    }
}
