package org.milena.tests.modules;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.milena.cdi.Listeners;

/** Is loaded at the start of each WAR. It returns the {@link Starts}, or with {@code ?listener=name} the status of a listener. */
@WebServlet(urlPatterns = "/start", loadOnStartup = 1)
public class StartServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject
    private transient Listeners listeners;

    @Override
    public void init() {
        Starts.note(getServletContext().getContextPath(), listeners);
        Starts.SERVLETS.countDown();
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String listener = request.getParameter("listener");
        response.setContentType("text/plain");
        response.getWriter().print(listener == null ? String.join("\n", Starts.SEEN) : listeners.get(listener).status());
    }
}
