package org.milena.tests.modules;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Runs {@link Sends}: {@code ?way=w&end=commit|rollback}. It returns "done", or what was thrown. */
@WebServlet("/send")
public class SendServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject
    private transient Sends sends;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("text/plain");
        try {
            sends.run(request.getParameter("way"), request.getParameter("end").equals("commit"));
            response.getWriter().print("done");
        } catch (Exception e) {
            e.printStackTrace(response.getWriter());
        }
    }
}
